package io.clusterjar.cli.up;

import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.ProxyNode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerNode;
import io.clusterjar.cli.api.Json;
import io.clusterjar.cli.api.StateFile;
import io.clusterjar.cli.deployment.AddressListing;
import io.clusterjar.cli.deployment.FlagNames;
import io.clusterjar.cli.support.Table;
import io.clusterjar.cli.support.Text;
import io.clusterjar.control.ControlServer;
import io.clusterjar.frameworks.ConnectionInfo;
import io.clusterjar.frameworks.DeploymentMode;
import io.clusterjar.frameworks.SeedAddress;
import java.io.PrintStream;
import tools.jackson.databind.node.ObjectNode;

/** What {@code up} prints when the deployment is ready, for people and for scripts. */
record Announcement(RedisDeployment deployment, ControlServer server, StateFile state) {
    /** Returns the command line that applies a command of the tool to this deployment. */
    String commandLine(String command) {
        return "clusterjar " + command + (state.name().equals("default") ? "" : " --name " + state.name());
    }

    /** Prints the addresses. The token appears only in the console's URL. */
    void print(PrintStream out, boolean console) {
        for (String directive : deployment.overriddenDirectives()) {
            out.println("Not applied: " + Text.line(FlagNames.in(directive)));
        }
        Table servers = new Table();
        for (ServerNode node : AddressListing.servers(deployment)) {
            servers.row(node.name(), node.address(), node instanceof ProxyNode ? "proxy" : AddressListing.role(node));
        }
        deployment
                .stableEndpoints()
                .forEach(endpoint -> servers.row(endpoint.name(), endpoint.address(), "stable endpoint"));
        servers.print(out);
        out.println();
        Table hints = connectionHints()
                .row("Control with:", commandLine("status"))
                .row("Control API:", server.uri() + " (token in " + state.path() + ")");
        if (console) {
            hints.row("Console:", server.consoleUri().toString());
        }
        hints.print(out);
    }

    private Table connectionHints() {
        Table hints = new Table();
        boolean login = !deployment.password().isEmpty();
        if (DeploymentMode.of(deployment) != DeploymentMode.SENTINEL) {
            return hints.row("Connect with:", AddressListing.redisCli(deployment, login));
        }
        EmbeddedSentinel redis = (EmbeddedSentinel) deployment;
        for (ServerNode node : redis.servers()) {
            if (node instanceof ProxyNode) {
                hints.row("Proxy:", AddressListing.redisCli(redis, node, login));
            }
        }
        for (String name : redis.masterNames()) {
            hints.row("Master " + name + ":", AddressListing.redisCli(redis, redis.masterNamed(name), login));
        }
        return hints.row(
                "Sentinel:",
                AddressListing.redisCli(
                        redis,
                        redis.sentinels().getFirst(),
                        !redis.sentinelPassword().isEmpty()));
    }

    String json() {
        ObjectNode json = Json.object()
                .put("name", state.name())
                .put("url", server.uri().toString())
                .put("token", server.token())
                .put("consoleUrl", server.consoleUri().toString())
                .put("pid", state.pid());
        json.set("addresses", Json.array(deployment.addresses()));
        json.set(
                "sentinelAddresses",
                Json.array(ConnectionInfo.of(deployment).sentinels().stream()
                        .map(SeedAddress::address)
                        .toList()));
        json.set(
                "proxyAddresses",
                Json.array(deployment.servers().stream()
                        .filter(ProxyNode.class::isInstance)
                        .map(ServerNode::address)
                        .toList()));
        ObjectNode endpoints = json.putObject("endpointAddresses");
        deployment.stableEndpoints().forEach(endpoint -> endpoints.put(endpoint.name(), endpoint.address()));
        if (deployment.usesTls()) {
            json.put("caCertificate", deployment.tls().caCertificate().toString());
        }
        return Json.write(json);
    }
}
