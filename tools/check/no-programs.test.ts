import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';

it.each(['sh', 'bash', 'git'])('keeps %s from the unit tests of `npm test`', (program) => {
  expect(spawnSync(program, ['--version']).error).toMatchObject({ code: 'ENOENT' });
});
