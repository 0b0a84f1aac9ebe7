package io.clusterjar.cli.remote;

import tools.jackson.databind.JsonNode;

/** Turns the imperative description of an action into a result: {@code Stop node-1} into {@code Stopped node-1}. */
final class Results {
    private Results() {}

    static String of(JsonNode action) {
        String description = action.path("description").asString("");
        String verb = description.split(" ", 2)[0];
        String rest = description.substring(verb.length());
        return switch (verb) {
            case "Fail", "Heal", "Inject", "Restart", "Start", "Wait" -> verb + "ed" + rest;
            case "Advance", "Delete", "Migrate", "Place", "Resume" -> verb + "d" + rest;
            case "Freeze", "Unfreeze" -> verb.replace("eeze", "oze") + rest;
            case "Hold" -> "Held" + rest;
            case "Stop" -> "Stopped" + rest;
            default -> "Done: " + description; // includes Cut, Set and Reset, whose past tense reads as an instruction
        };
    }
}
