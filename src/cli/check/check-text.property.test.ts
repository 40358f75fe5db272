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
    const paragraphs = out.trimEnd().split('\n\n');
    const said = paragraphs.find((each) => /^(?:Verdict|No verdict)/.test(each)) ?? '';
    expect(paragraphs.indexOf(said)).toBe(verdict.startsWith('Not confirmed') ? 1 : 0);
    // Only the terminal spells out the assumptions that the verdict counts.
    const shared = said.replace(/(other assumptions hold.*)\n {2}The other assumptions: .*/, '$1');
    expect(verdict).toContain(shared.replace(/^Verdict.*?: /, '').replaceAll('\n  ', ' '));
    const last = paragraphs.at(-1);
    expect(last).toMatch(status === 0 ? /^Check passed/ : /^Check failed because /);
    expect(last).toMatch(/: \d+ errors?, \d+ warnings?, \d+ notes?/);
    const hidden = diagnostics.filter(({ rule }) => !out.includes(`[${rule}]`));
    expect(hidden.filter(({ severity }) => severity !== 'info')).toEqual([]);
    const isHidden = hidden.some(({ rule }) => !ruleById.get(rule)?.gap);
    expect(!isHidden || out.includes('--verbose shows all notes')).toBe(true);
    const verbose = (await runCli('check a.json --verbose')).out;
    for (const { message } of diagnostics) expect(verbose).toContain(message);

    for (const [, other] of out.matchAll(/\bUse --fail-on (\w+)/g)) {
      expect((await runCli(`check a.json --fail-on ${other}`)).status).toBe(1);
      advised += 1;
    }
    // The user must replace the words in capitals of a `--set`.
    const commands =
      /quorate edit a\.json (--(?:apply|do) .*)(?:(?:\n {2}.*)??\n {2}New verdict: (.*)\.)?/g;
    for (const [label, change, promised] of out.matchAll(commands)) {
      copyFileSync('a.json', 'b.json');
      expect(await runCli(`edit b.json ${change}`)).toMatchObject({ status: 0 });
      const after = JSON.parse((await runCli('check b.json --format json')).out) as Result;
      let isKept: boolean;
      if (/^--apply (?:next|in-place|goal:2)$/.test(change ?? ''))
        isKept = after.verdict.includes(String(promised));
      else if (change === '--apply accept-loss') isKept = after.accepted.length > 0;
      else isKept = !(await runCli('check b.json')).out.includes(`b.json ${change}`);
      expect({ label, change, after: after.verdict, isKept }).toMatchObject({ isKept: true });
      expect(goalOf('b.json')).toEqual(goalOf('a.json'));
      advised += 1;
    }
  });
  await fc.assert(property, { numRuns: 7 });
  expect(advised).toBeGreaterThan(2);
});
