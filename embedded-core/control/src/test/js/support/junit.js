import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { toolCommand } from './tool.js';
import { TIMEOUT_MS } from './wait.js';

const RUNNER = 'io.clusterjar.control.export.RecordedTestRunner';

/**
 * Compiles and runs an exported JUnit test. Rejects with the runner's output unless the test passes.
 *
 * @param {{name: string, text: string}} file
 */
export async function runJUnitTest(file) {
  const classPath = process.env.CLUSTERJAR_TEST_CLASSPATH;
  if (!classPath) throw new Error('Set CLUSTERJAR_TEST_CLASSPATH to the test class path of clusterjar-control.');
  const directory = await mkdtemp(join(tmpdir(), 'clusterjar-export-'));
  try {
    await writeFile(join(directory, file.name), file.text);
    const [java] = toolCommand();
    await promisify(execFile)(java, ['-XX:TieredStopAtLevel=1', '-cp', classPath, RUNNER, join(directory, file.name)],
      { cwd: directory, timeout: TIMEOUT_MS });
  } catch (error) {
    throw new Error(`The exported test failed:\n${error.stdout}${error.stderr}\n${file.text}`, { cause: error });
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}
