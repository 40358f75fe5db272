import * as fc from 'fast-check';
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { makeDesign, making } from '../../../tools/check/made-designs.ts';
import { writeDocument } from '../../design/persistence/write-document.ts';
import { ruleById } from '../../verdict/diagnostics/registry.ts';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';
import { levels } from './exit-status.ts';

workInEmptyFolder();

interface Result {
  readonly verdict: string;
  readonly accepted: readonly unknown[];
  readonly diagnostics: readonly { rule: string; severity: string; message: string }[];
}

function goalOf(file: string): unknown {
  const { profile, goal } = JSON.parse(readFileSync(file, 'utf8')).checks ?? {};
  return { profile, goal };
}

it('begins with the verdict, hides no rule, and gives only true advice', async () => {
  let advised = 0;
  const property = fc.property(making, fc.constantFrom(...levels), async (steps, level) => {
    writeFileSync('a.json', writeDocument(await makeDesign(steps)));
    const json = await runCli('check a.json --format json');
    const { verdict, diagnostics } = JSON.parse(json.out) as Result;
    const { status, out } = await runCli(`check a.json --fail-on ${level}`);
    const lines = out.trimEnd().split('\n');
    expect(lines[0]).toBe(verdict);
    expect(lines[1]).toMatch(
      /^\d+ errors?, \d+ warnings?, \d+ notes?, \d+ waived\. Must survive: /,
    );
    expect(lines.at(-1)).toMatch(new RegExp(`^Exit ${status}\\b`));
    expect(lines.at(-1)?.match(/\bbecause\b/g)).toHaveLength(1);
    const hidden = Number(/^(\d+) notes? (?:is|are) hidden/m.exec(out)?.[1] ?? 0);
    const notes = diagnostics.filter(({ severity }) => severity === 'info');
    expect(hidden).toBeLessThanOrEqual(notes.length);
    expect(hidden).toBeGreaterThanOrEqual(
      notes.filter(({ rule }) => !out.includes(rule) && !ruleById.get(rule)?.gap).length,
    );
    for (const { rule } of diagnostics.filter((each) => each.severity !== 'info'))
      expect(out).toMatch(new RegExp(`^(?:error|warning|to fill in) \\[${rule}\\]`, 'm'));
    const verbose = (await runCli('check a.json --verbose')).out;
    for (const { message } of diagnostics) expect(verbose).toContain(message);

    for (const [, other] of out.matchAll(/\bUse --fail-on (\w+)/g)) {
      expect((await runCli(`check a.json --fail-on ${other}`)).status).toBe(1);
      advised += 1;
    }
    for (const [, label = '', change] of out.matchAll(/(.*)\n *quorate edit a\.json (.*)/g)) {
      copyFileSync('a.json', 'b.json');
      expect(await runCli(`edit b.json ${change}`)).toMatchObject({ status: 0 });
      const after = JSON.parse((await runCli('check b.json --format json')).out) as Result;
      const [, promised] = /New verdict: (.*)\.$/.exec(label) ?? [];
      let isKept: boolean;
      if (change === '--apply next') isKept = after.verdict.includes(String(promised));
      else if (change === '--apply accept-loss') isKept = after.accepted.length > 0;
      else isKept = !(await runCli('check b.json')).out.includes(`b.json ${change}`);
      expect({ label, change, after: after.verdict, isKept }).toMatchObject({ isKept: true });
      expect(goalOf('b.json')).toEqual(goalOf('a.json'));
      advised += 1;
    }
  });
  await fc.assert(property, { numRuns: 15 });
  expect(advised).toBeGreaterThan(2);
});
