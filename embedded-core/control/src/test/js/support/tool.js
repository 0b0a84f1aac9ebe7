import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { Redis } from 'ioredis';
import { TIMEOUT_MS } from './wait.js';

const DEFAULT_JAR = fileURLToPath(new URL('../../../../../cli/target/clusterjar.jar', import.meta.url));
const MAX_LOG_CHARS = 20_000;
const STOP_TIMEOUT_MS = 20_000;

/** @returns {string[]} the command that runs the tool */
export function toolCommand() {
  const command = process.env.CLUSTERJAR_COMMAND;
  return command ? JSON.parse(command) : ['java', '-jar', DEFAULT_JAR];
}

/** A `clusterjar up --console` process with its own home directory. */
export class Tool {
  url = '';
  token = '';
  consoleUrl = '';
  /** The end of the process's standard error. */
  log = '';
  home = mkdtempSync(join(tmpdir(), 'clusterjar-console-'));
  #process;
  #kill = () => void this.#process.kill('SIGKILL');

  /** @param {string[]} options */
  constructor(options) {
    const [program = 'java', ...args] = toolCommand();
    this.#process = spawn(program, [...args, 'up', '--console', '--no-open', '--json', '--port', '0', ...options], {
      env: { ...process.env, CLUSTERJAR_HOME: this.home },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    this.#process.stderr.setEncoding('utf8').on('data', (text) => (this.log = (this.log + text).slice(-MAX_LOG_CHARS)));
    process.once('exit', this.#kill);
  }

  /**
   * Starts the tool and waits until its deployment is ready.
   *
   * @param {string[]} options further options of `up`
   */
  static async start(options = []) {
    const tool = new Tool(options);
    try {
      const ready = JSON.parse(await tool.#firstLine());
      tool.url = ready.url;
      tool.token = ready.token;
      tool.consoleUrl = ready.consoleUrl;
      return tool;
    } catch (error) {
      await tool.stop();
      throw new Error(`The tool did not start:\n${tool.log}`, { cause: error });
    }
  }

  /** @returns {Promise<string>} */
  #firstLine() {
    return new Promise((resolve, reject) => {
      createInterface({ input: this.#process.stdout }).once('line', resolve);
      this.#process.once('error', reject).once('close', (code) => reject(new Error(`Exit code ${code}`)));
      setTimeout(() => reject(new Error(`Not ready after ${TIMEOUT_MS} ms`)), TIMEOUT_MS).unref();
    });
  }

  /**
   * Calls the control API. Returns the parsed JSON or the text of the response, and throws on an error status.
   *
   * @param {string} method
   * @param {string} path such as `/v1/topology?deployment=demo`
   * @param {object} [body]
   * @returns {Promise<any>}
   */
  async api(method, path, body) {
    const response = await fetch(new URL(path, this.url), {
      method,
      headers: { Authorization: `Bearer ${this.token}`, ...(body && { 'Content-Type': 'application/json' }) },
      body: body ? JSON.stringify(body) : null,
      signal: AbortSignal.timeout(TIMEOUT_MS),
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${path} returned ${response.status}: ${text}`);
    return response.headers.get('Content-Type')?.startsWith('application/json') ? JSON.parse(text) : text;
  }

  /**
   * Sends one command to a node over its own socket, which bypasses the control API.
   *
   * @param {string} node a name such as `node-2`
   * @param {string[]} command
   * @param {{demo?: boolean}} [options] `demo` selects the deployment of the running demo
   * @returns {Promise<any>}
   */
  async redis(node, command, { demo = false } = {}) {
    /** @type {{nodes: {name: string, address: string}[]}} */
    const topology = await this.api('GET', demo ? '/v1/topology?deployment=demo' : '/v1/topology');
    const found = topology.nodes.find((candidate) => candidate.name === node);
    if (!found) throw new Error(`The deployment has no node named ${node}`);
    return sendCommand(found.address, command);
  }

  /** Stops the process, forcibly if necessary, and deletes its home directory. */
  async stop() {
    const child = this.#process;
    if (child.pid !== undefined && child.exitCode === null && child.signalCode === null) {
      const timer = setTimeout(this.#kill, STOP_TIMEOUT_MS);
      child.kill();
      await once(child, 'exit');
      clearTimeout(timer);
    }
    process.off('exit', this.#kill);
    rmSync(this.home, { recursive: true, force: true });
  }
}

/**
 * Sends one command on a new connection.
 *
 * @param {string} address `host:port`
 * @param {string[]} command
 * @returns {Promise<any>}
 */
export async function sendCommand(address, [name = 'PING', ...args]) {
  const { hostname, port } = new URL(`redis://${address}`);
  const client = new Redis({
    host: hostname,
    port: Number(port),
    protocol: 2,
    lazyConnect: true,
    enableReadyCheck: false,
    disableClientInfo: true,
    retryStrategy: () => null,
    connectTimeout: TIMEOUT_MS,
    commandTimeout: TIMEOUT_MS,
  });
  /** @type {Promise<never>} */
  const failure = new Promise((_, reject) => client.on('error', reject));
  try {
    return await Promise.race([failure, client.connect().then(() => client.call(name, ...args))]);
  } finally {
    client.disconnect();
  }
}
