/** `npm run lab -- FILE…`: builds the lab and runs it; `--help` says the rest. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { build } from 'vite';

const ROOT = path.resolve(import.meta.dirname, '../..');

await build({
  root: ROOT,
  configFile: path.join(ROOT, 'tools/lab/vite.lab.config.ts'),
  logLevel: 'warn',
});
const lab = spawn(
  process.execPath,
  [path.join(ROOT, 'dist-lab', 'main.js'), ...process.argv.slice(2)],
  { cwd: ROOT, stdio: 'inherit' },
);
// The lab must hear of an interruption, and remove its hosts before the prompt returns.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
  process.on(signal, () => lab.kill(signal));
}
const [status] = await once(lab, 'exit');
process.exit(status ?? 1);
