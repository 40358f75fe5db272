import { describe, expect, it } from 'vitest';
import { checkedPlan } from '../../../src/change/checked-plan.ts';
import { memoizeByText } from '../../../src/design/model/utils/memoize.ts';
import { readArguments } from '../arguments.ts';
import { chapterOf } from './chapters.ts';
import { buildDesignBundle } from '../../../src/bundle/design-bundle.ts';
import { labDesignOf } from '../design.ts';
import { wholeDesigns, withSecondMaster } from './designs.ts';
import { everyWholeRun } from './runs.ts';
import { faultsOfWrites } from './outcome.ts';
import { balancerOfPage } from './people.ts';
import { playNames } from './plays.ts';
import { stepsOfScript } from './scripts.ts';
import { readWholeDesign } from './whole.ts';
import { countWrites } from './writer.ts';

/** Reading a design exports it, so each is read once. */
const designNamed = memoizeByText(readWholeDesign);
const fileOf = (design: string, file: string): string =>
  designNamed(design).files.get(file)?.text ?? '';

describe('the arguments for whole clusters', () => {
  it('name a design, its plans and its plays', () => {
    const argv = ['--whole', 'a.zip', '--then', 'b.json', '--then', 'c.json', '--play', 'restore'];
    expect(readArguments(argv).whole?.runs).toEqual([
      { design: 'a.zip', plans: ['b.json', 'c.json'], plays: ['restore'] },
    ]);
  });

  it.each([
    [['a.json', '--then', 'b.json'], 'need --whole'],
    [['a.json', '--whole', 'pair'], 'Usage'],
    [['--whole', 'pair', '--play', 'meteor'], 'power-cut'],
    [['--whole', 'all', '--then', 'pair'], 'has its own plans'],
  ])('%j is refused with advice', (argv, text) => {
    expect(() => readArguments(argv)).toThrow(text);
  });

  it('refuse a release that the lab does not have', () => {
    expect(() => readWholeDesign('stacked-3-zones')).toThrow('cluster.kubernetesVersion=1.37.3');
  });
});

describe('--whole all', () => {
  it('uses every design and every play', () => {
    const designs = everyWholeRun.flatMap(({ design, plans }) => [design, ...plans]);
    expect(new Set(designs)).toEqual(new Set(wholeDesigns.keys()));
    expect(new Set(everyWholeRun.flatMap(({ plays }) => plays))).toEqual(new Set(playNames));
  });

  it.each(everyWholeRun)('has no errors in $design and its plans', ({ design, plans }) => {
    const designs = [design, ...plans].map((name) => designNamed(name).topology);
    for (const [at, to] of designs.entries()) {
      const { problems, obstacles } = checkedPlan(designs[at - 1] ?? to, to);
      expect([...problems, ...obstacles]).toEqual([]);
    }
  });

  it.each([...wholeDesigns.keys()])('exports scripts that agree to install %s', (name) => {
    expect(buildDesignBundle(designNamed(name).topology, 'en').errors).toEqual([]);
  });

  it('can plan a second master', () => {
    const target = labDesignOf('two-masters', withSecondMaster()).topology;
    expect(checkedPlan(designNamed('handwritten').topology, target).problems).toEqual([]);
  });
});

describe('what the lab reads in a bundle', () => {
  it('has the steps of setup.sh, without a gap', () => {
    const numbers = stepsOfScript(fileOf('pair', 'setup.sh')).map(({ number }) => number);
    expect(numbers.slice(0, 5)).toEqual([0, 1, 2, 3, 4]);
    expect(stepsOfScript("step 0 'Check the hosts' looks\nstep 1 Workers\n")).toEqual([
      { number: 0, title: 'Check the hosts', looks: true },
      { number: 1, title: 'Workers', looks: false },
    ]);
  });

  it('has the load balancer in the page for the network team', () => {
    const config = balancerOfPage(fileOf('bank', 'network-team.md'));
    expect(config).toContain('bind 10.0.0.10:6443\n');
    expect(config).toContain('option httpchk GET /readyz\n');
    expect(config).toContain('server master-3 10.0.0.23:6443\n');
  });

  it('has chapters, in which only the given variables change', () => {
    const blocks = ['lost=c\nthrough=a', 'echo lost=c', 'true'].map(
      (text) => `\`\`\`sh\n${text}\n\`\`\``,
    );
    const page = `## Replace\n\n### Run\n\n${blocks[0]}\n\n### Verify\n\n${blocks[1]}\n\n### Roll back\n\n${blocks[2]}\n`;
    expect(chapterOf(page, 'Replace', { lost: 'a b' })).toEqual({
      run: ["lost='a b'\nthrough=a"],
      verify: ['echo lost=c'],
      rollBack: ['true'],
    });
  });
});

describe('the writes of a play', () => {
  const write = (at: number, ok: boolean) =>
    ({ kind: 'write', at, took: 100, ok, said: '' }) as const;
  const writes = [write(0, true), write(500, false), write(9000, true), write(9500, true)];
  const count = countWrites(writes, new Set(['lab-0', 'lab-9500']));

  it('show the longest gap, and acknowledged writes that are gone', () => {
    expect(count).toEqual({ acknowledged: 3, failed: 1, lost: 1, gap: 9 });
  });

  it('fail the play if one is lost, or if the gap is longer than predicted', () => {
    expect(faultsOfWrites(count, 4)).toHaveLength(2);
    expect(faultsOfWrites(count, 8, true)).toEqual([]);
  });
});
