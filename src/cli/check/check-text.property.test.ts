import fc from 'fast-check';
import { copyFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { makeDesign, making } from '../../../tools/check/made-designs.ts';
import { writeDocument } from '../../design/persistence/write-document.ts';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';
import { levels } from './exit-status.ts';

workInEmptyFolder();

interface Result {
  readonly verdict: string;
  readonly diagnostics: readonly { rule: string; severity: string; message: string }[];
}

it('begins with the verdict, hides no rule, and gives only true advice', async () => {
  let advised = 0;
  const property = fc.asyncProperty(making, fc.constantFrom(...levels), async (steps, level) => {
    writeFileSync('a.json', writeDocument(await makeDesign(steps)));
    const json = await runCli('check a.json --format json');
    const { verdict, diagnostics } = JSON.parse(json.out) as Result;
    const { status, out } = await runCli(`check a.json --fail-on ${level}`);
    const lines = out.trimEnd().split('\n');
    expect(lines[0]).toBe(verdict);
    expect(lines[1]).toMatch(/^\d+ errors?, \d+ warnings?, \d+ notes?, \d+ waived \(profile /);
    expect(lines.at(-1)).toMatch(new RegExp(`^Exit ${status}\\b`));
    expect(out).not.toMatch(/^warning \[[^]*^error \[|\buse --fail-on none/m);
    for (const { rule, severity } of diagnostics.filter((each) => each.severity !== 'info'))
      expect(out).toContain(`${severity} [${rule}]`);
    const verbose = (await runCli('check a.json --verbose')).out;
    for (const { message } of diagnostics) expect(verbose).toContain(message);

    for (const [, other] of out.matchAll(/\buse --fail-on (\w+)/g)) {
      expect((await runCli(`check a.json --fail-on ${other}`)).status).toBe(1 - status);
      advised += 1;
    }
    for (const [, change] of out.matchAll(/quorate edit a\.json (.*)/g)) {
      copyFileSync('a.json', 'b.json');
      expect(await runCli(`edit b.json ${change}`)).toMatchObject({ status: 0 });
      advised += 1;
    }
  });
  await fc.assert(property, { numRuns: 10 });
  expect(advised).toBeGreaterThan(2);
});
