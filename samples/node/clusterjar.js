// Starts clusterjar.jar and calls its control API. Copy this file into your project.
import {spawn} from 'node:child_process';
import {once} from 'node:events';
import {homedir} from 'node:os';
import {join} from 'node:path';
import {createInterface} from 'node:readline';

const VERSION = '0.1.0-SNAPSHOT';

/** The path of clusterjar.jar: the variable CLUSTERJAR_JAR, or else the copy that Maven has installed. */
export const jar = process.env.CLUSTERJAR_JAR
  ?? join(homedir(), '.m2/repository/io/clusterjar/clusterjar-cli', VERSION, `clusterjar-cli-${VERSION}-all.jar`);

/**
 * @typedef {object} Deployment
 * @property {string[]} addresses host:port of every node
 * @property {Record<string, string>} endpointAddresses host:port of every stable endpoint, by name
 * @property {(method: string, path: string, body?: object) => Promise<any>} call sends a request to the control
 *   API; encode the keys and names in its path with encodeURIComponent
 * @property {() => Promise<void>} stop stops the process
 */

/**
 * Starts a deployment on free ports.
 *
 * @param {string} jar path of clusterjar.jar
 * @param {string[]} options options of "clusterjar up"
 * @returns {Promise<Deployment>}
 */
export async function up(jar, ...options) {
  const child = spawn('java', ['-jar', jar, 'up', '--json', '--port', '0', ...options]);
  let log = '';
  child.stderr.setEncoding('utf8').on('data', text => { log += text; });
  const closed = once(child, 'close');
  const [line] = await Promise.race([once(createInterface(child.stdout), 'line'), closed.then(() => [])]);
  if (line === undefined) throw new Error(`clusterjar did not start: ${log}`);
  const {url, token, addresses, endpointAddresses} = JSON.parse(line);

  return {
    addresses,
    endpointAddresses,
    async call(method, path, body) {
      const response = await fetch(new URL(path, url), {
        method,
        headers: {'Authorization': `Bearer ${token}`, 'Content-Type': 'application/json'},
        body: body && JSON.stringify(body),
      });
      const result = await response.json();
      if (!response.ok) throw new Error(`${method} ${path}: ${result.error.message}`);
      return result;
    },
    async stop() {
      child.kill();
      await closed;
    },
  };
}
