import { spawn } from 'node:child_process';
import { cpSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { usualPort } from '../../src/cli/serve/start-designer.ts';
import { commandLine } from './command-line.ts';

const root = path.resolve(import.meta.dirname, '../..');
const { folder } = commandLine();

it('npm start says where the designs are if it takes another port', async () => {
  // `start.mjs` runs in a copy, so that it never rebuilds the `dist` that other tests read.
  cpSync(path.join(root, 'tools'), path.join(folder, 'tools'), { recursive: true });
  symlinkSync(path.join(root, 'node_modules'), path.join(folder, 'node_modules'), 'junction');
  mkdirSync(path.join(folder, 'dist'));
  writeFileSync(path.join(folder, 'dist/index.html'), '');
  // After an error, another program holds the port, which serves the test as well.
  const holder = createServer().listen(usualPort, 'localhost');
  await new Promise((resolve) => holder.once('listening', resolve).once('error', resolve));
  const start = spawn(process.execPath, [path.join(folder, 'tools/start.mjs')], {
    env: { ...process.env, CI: 'true' },
  });
  onTestFinished(() => {
    start.kill();
    holder.close();
  });
  let printed = '';
  for await (const chunk of start.stdout) {
    printed += String(chunk);
    if (printed.includes('Ctrl+C')) break;
  }
  expect(printed).toContain(`Designs that you saved at http://localhost:${usualPort}/`);
});
