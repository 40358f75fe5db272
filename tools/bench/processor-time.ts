import { spawnSync, type SpawnSyncOptions } from 'node:child_process';
import path from 'node:path';

/** Makes the process write its processor time in milliseconds as its last line. */
const printsTime =
  'data:text/javascript,process.on("exit",()=>{const t=process.cpuUsage();console.error((t.user+t.system)/1000)})';

/** The processor time of a `quorate` command in milliseconds. Throws if the command is refused. */
export function processorTimeOf(
  words: readonly string[],
  options: Pick<SpawnSyncOptions, 'cwd' | 'input'>,
): number {
  const program = ['--import', printsTime, path.resolve('dist-cli/quorate.js')];
  const { status, stderr } = spawnSync(process.execPath, [...program, ...words], {
    ...options,
    encoding: 'utf8',
    timeout: 120_000,
    maxBuffer: 1e8,
  });
  if (status !== 0 && status !== 1) throw new Error(`quorate ${words.join(' ')}: ${stderr}`);
  return Number(stderr.trim().split('\n').at(-1));
}
