import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { arbitraryBrokenTopology } from '../../testing/generators/arbitrary-broken-topology.ts';
import { arbitraryTopology } from '../../testing/generators/arbitrary-topology.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { languages } from '../../design/model/message.ts';
import { parseTopology } from '../../design/model/parsing/parse-topology.ts';
import type { Topology } from '../../design/model/topology.ts';
import { ruleContext } from './context.ts';
import { applyFix, fixAllSafe, fixFor } from './fix.ts';
import { rules } from './registry.ts';
import { renderDiagnostic } from './render.ts';
import { runDiagnostics, runRule } from './run.ts';

const canBeParsed = (topology: Topology): boolean =>
  parseTopology(JSON.parse(JSON.stringify(topology))).ok;

describe('the rules', () => {
  // `checkDesign` relies on this when it reuses the result without a date.
  it('do not read the date, except for the end of support', async () => {
    await fc.assert(
      fc.property(arbitraryTopology(), (topology) => {
        const index = indexTopology(topology);
        const foundOn = (today?: string) =>
          rules
            .filter(({ id }) => id !== 'control-plane/support-ended')
            .flatMap((rule) => runRule(rule, ruleContext(index, { today })));
        expect(JSON.stringify(foundOn('2099-01-01'))).toBe(JSON.stringify(foundOn()));
      }),
      { numRuns: 25 },
    );
  });

  it('accept any design, and name only existing elements', async () => {
    const any = fc.oneof(arbitraryTopology(), arbitraryBrokenTopology());
    const reached = countCases();
    await fc.assert(
      fc.property(any, (topology) => {
        const index = indexTopology(topology);
        for (const diagnostic of runDiagnostics(index)) {
          for (const { kind, id } of diagnostic.targets) {
            expect(kind === 'cluster' || kind === 'network' || index.elements.has(id)).toBe(true);
          }
          for (const language of languages) {
            const { title, message } = renderDiagnostic(diagnostic, language);
            reached(topology);
            expect(title).not.toBe('');
            expect(message).not.toBe(diagnostic.messageId);
          }
        }
      }),
    );
  });

  it('find the same each time', async () => {
    await fc.assert(
      fc.property(arbitraryTopology(), (topology) => {
        const found = runDiagnostics(indexTopology(topology));
        expect(runDiagnostics(indexTopology(topology))).toEqual(found);
      }),
    );
  });
});

describe('the fixes', () => {
  it('can be applied to their design, and the result can be opened', async () => {
    const reached = countCases();
    await fc.assert(
      fc.property(arbitraryTopology(), (topology) => {
        const index = indexTopology(topology);
        for (const diagnostic of runDiagnostics(index)) {
          const fix = fixFor(index, diagnostic);
          expect(fix !== undefined).toBe(diagnostic.fixable);
          if (fix === undefined) continue;
          reached(topology);
          const fixed = applyFix(topology, fix);
          const outcome =
            fixed === undefined ? 'refused' : canBeParsed(fixed) ? 'opens' : 'does not open';
          expect(`${diagnostic.rule}: ${outcome}`).toBe(`${diagnostic.rule}: opens`);
        }
      }),
    );
  });

  it('come to an end, and add no error, when all safe ones are applied', async () => {
    // Ignore `-not-survived` errors. They appear only once a fix has brought the API up.
    const countErrors = (topology: Topology): number =>
      runDiagnostics(indexTopology(topology)).filter(
        ({ rule, severity }) => severity === 'error' && !rule.endsWith('-not-survived'),
      ).length;
    await fc.assert(
      fc.property(arbitraryTopology(), (topology) => {
        const { topology: fixed } = fixAllSafe(topology);
        expect(countErrors(fixed)).toBeLessThanOrEqual(countErrors(topology));
        expect(canBeParsed(fixed)).toBe(true);
      }),
    );
  });
});
