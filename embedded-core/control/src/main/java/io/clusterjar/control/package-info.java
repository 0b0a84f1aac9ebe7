/**
 * The HTTP control API and the live console. The manual has the main rules, and this page the edge cases.
 *
 * <h2>Requests</h2>
 *
 * A URL is UTF-8 and percent-encoded. An empty body equals an empty object, and a null field equals an absent one. A
 * request that changes something or waits returns an {@code action} with the equivalent Java statements and command
 * line. Requests that move slots, change the set of nodes, heal everything or reset run one at a time. A change waits
 * for a running advance of the clock, so the actions have the order in which they took effect.
 *
 * <p>Events are server-sent events, whose {@code id} is a cursor. A reader that stops reading is disconnected. A reset
 * discards the journal and unread events, and sends an event with the text {@code reset}.
 *
 * <h2>Failover</h2>
 *
 * <ul>
 *   <li>In a cluster without faults, the request first waits for up to 15 s until the other nodes know the replica's
 *       role, and it has the current configuration. It then sends {@code CLUSTER FAILOVER}.
 *   <li>A standalone deployment gets {@code FAILOVER TO}, or with {@code force} {@code REPLICAOF NO ONE}, and then
 *       {@code REPLICAOF}.
 *   <li>{@code SENTINEL FAILOVER} cannot name a replica. To promote one of several, the request sets its
 *       {@code replica-priority} to 1, advances the clock by 11 seconds, and restores the priority afterwards.
 *   <li>A failover that times out is recorded as an advance of the clock.
 * </ul>
 *
 * <h2>Client views and writers</h2>
 *
 * A new name (up to 64 letters, digits, {@code _} and {@code -}) creates a view, which cannot be deleted while a
 * fault names it. A writer sends {@code SET {KEY}:NAME:N NAME} through a view, where N counts from 1 to 10,000 and
 * starts again. It follows redirects and never repeats a write.
 *
 * <ul>
 *   <li>A batch ends early if the master is unreachable or a reply is missing.
 *   <li>An advance of up to 10 minutes stops on the way to let a continuous writer write. A longer one, a
 *       fast-forwarded wait and an advance from Java skip most writes.
 *   <li>A continuous writer waits for each reply for 2s of cluster time, so a write on a slow link stays pending while
 *       the clock is frozen. A batch gives up instead.
 *   <li>The counts of a deleted view stay under its name until a reset.
 * </ul>
 *
 * <h2>Commands</h2>
 *
 * A paused or stopped node gives 409. A command uses the client {@code control-api}, and during network faults a
 * reserved view of that name. A blocking command is cancelled at once if the clock is frozen. A script continues after
 * 2 s; {@code SCRIPT KILL} ends it. Scripts run as the temporary ACL user {@code clusterjar-script}, which has neither
 * administrative commands nor {@code MIGRATE}, and are not sent to a proxy.
 *
 * <p>Public module commands, {@code SAVE}, {@code BGSAVE} and {@code BGREWRITEAOF} are allowed. Changes to the API's
 * own users, and control characters in a setting, are refused. So is every command for a node that has disabled
 * {@code COMMAND INFO}, which the API needs to recognise renamed commands.
 *
 * <h2>JUnit export</h2>
 *
 * After {@code DELETE /v1/actions}, the test first restores the stopped nodes, active faults and promoted replicas
 * of that moment. It does not restore keys, moved slots, added or removed nodes, or a running plan or migration.
 *
 * <p>Failure detection is randomised, so the test omits an assertion that another run could fail. For example, a
 * partition of about one node timeout causes a failover only in some runs. Random faults, plans, faults from Java code
 * and faults that precede the recording have the same effect. A comment states when roles or lost writes are not
 * asserted.
 *
 * <h2>Limits</h2>
 *
 * <ul>
 *   <li>A URL has at most 8,192 bytes, and the headers 200 fields and 256 KiB.
 *   <li>A JSON array or map has at most 16,384 elements, a list of nodes or ranges 1,024, and a number 100 digits. The
 *       text of a fault or plan has at most 20,000 characters, other text 4,096, and a duration 3,650 days.
 *   <li>A client has 10 s to send a request or to read 64 KiB, and 250 ms while the server is overloaded.
 *   <li>Besides waits, long operations and event streams, 64 requests run at once. A wait whose client has disconnected
 *       counts until it ends.
 *   <li>A change waits 15 s of real time for an advance, and 60 s for another change of the topology. A failover gets
 *       15 s of cluster time, and the recovery before a held migration is healed 10 minutes.
 *   <li>One request sends at most 10,000 writes, for at most 30 s, with a key of 128 characters. At most 8 continuous
 *       writers each send 100 writes per real second, and 300 per advance.
 *   <li>A command has at most 1,000 words and 16 KiB, follows 5 redirects, and waits 15 s for earlier commands. Its
 *       reply has at most 256 KiB and 32 levels.
 *   <li>The action log has at most 8 million characters. An exported test has at most 3,000 steps and observations, and
 *       7,000 calls and arguments.
 *   <li>The console polls four times per second, and draws the latest 2,000 events of each kind and 200 actions. The
 *       command-line tool reads a response of up to 256 MiB.
 * </ul>
 */
@NullMarked
package io.clusterjar.control;

import org.jspecify.annotations.NullMarked;
