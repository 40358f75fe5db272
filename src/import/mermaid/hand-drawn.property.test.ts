import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { countCases } from '../../testing/generators/count-cases.ts';
import { importOutcome, openText } from '../../testing/imports/opened-text.ts';

/** A cluster, and the habits of the person who draws it. */
const sketches = fc.record({
  stacked: fc.integer({ min: 2, max: 4 }),
  witnesses: fc.integer({ min: 0, max: 2 }),
  hasAddresses: fc.boolean(),
  hasBoxes: fc.boolean(),
  hasPeerLines: fc.boolean(),
  /** Whether each member is drawn again, with the name of its host. */
  repeatsMembers: fc.boolean(),
  /** Shapes that mention etcd, and have no vote. */
  extras: fc.subarray(
    [
      'etcd',
      'etcd cluster',
      'etcd v3.5',
      'etcd quorum 2/3',
      'etcd learner 8',
      'etcd learner 9',
      'etcd proxy 7',
    ],
    {
      maxLength: 2,
    },
  ),
});
type Sketch = typeof sketches extends fc.Arbitrary<infer T> ? T : never;

function draw(sketch: Sketch): string {
  const { stacked, witnesses, hasAddresses, hasBoxes, hasPeerLines, repeatsMembers } = sketch;
  const lines = ['flowchart TB', 'v["kube-vip 10.20.0.10"]'];
  for (let n = 1; n <= stacked + witnesses; n += 1) {
    const host = `srv-${n}${hasAddresses ? `<br/>10.20.0.1${n}` : ''}`;
    const roles = n <= stacked ? ['master', 'etcd'] : ['etcd'];
    if (hasBoxes)
      lines.push(
        `subgraph h${n}["${host}"]`,
        ...roles.map((role) => `${role}${n}[${role}]`),
        'end',
      );
    else lines.push(`h${n}["${host}<br/>${roles.join(' + ')}"]`);
    if (n <= stacked) lines.push(`v --> h${n}`);
    if (hasPeerLines && n > 1) lines.push(`h${n - 1} <--> h${n}`);
    if (repeatsMembers && !hasBoxes)
      lines.push(`h${n} -.-> r${n}["etcd member ${n}<br/>(srv-${n})"]`);
  }
  return [...lines, ...sketch.extras.map((label, at) => `h1 & h2 --> x${at}[${label}]`)].join('\n');
}

const outcomeOf = async (sketch: Sketch) => importOutcome(await openText(draw(sketch), 'a.mmd'));

it('loses or invents no master, and no etcd member among plain shapes', async () => {
  const reached = countCases(15);
  await fc.assert(
    fc.property(sketches, async (sketch) => {
      const { hosts, masters, voters } = await outcomeOf(sketch);
      expect(masters).toBe(sketch.stacked);
      // As many witnesses without an address may be second shapes of the stacked members.
      const mayRepeat = !sketch.hasAddresses && sketch.witnesses >= sketch.stacked;
      fc.pre(sketch.extras.length === 0 && !mayRepeat);
      reached(draw(sketch));
      const members = sketch.stacked + sketch.witnesses;
      expect({ hosts, voters }).toEqual({ hosts: members, voters: [members] });
    }),
    { numRuns: 25 },
  );
});

it('gives no vote to a shape that has none', async () => {
  await fc.assert(
    fc.property(sketches, async (sketch) => {
      const { voters, verdict } = await outcomeOf(sketch);
      const members = sketch.stacked + sketch.witnesses;
      expect(voters[0]).toBeLessThanOrEqual(members);
      expect(members > 2 || verdict.includes('etcd loses quorum (1 of 2 members')).toBe(true);
    }),
    { numRuns: 60 },
  );
});

it('asks for a confirmation, whatever the labels are', async () => {
  const names = fc.constantFrom(
    'master-#',
    'fra1-k8s-master0#',
    'cp#',
    'Master Node #',
    '控制节点#',
  );
  const programs = fc.constantFrom(
    'etcd',
    'kubelet',
    'haproxy',
    'keepalived',
    'kube-vip',
    'worker',
  );
  const forms = fc.constantFrom('N P', 'P N', 'N P fd00::3', 'N<br/>P', 'P<br/>N', 'N + P');
  const lines = fc.constantFrom('v --> M', 'v --> a & b', 'v --> a & b & c');
  await fc.assert(
    fc.property(names, programs, forms, lines, async (name, program, form, line) => {
      const named = (n: number): string => name.replace('#', `${n}`);
      const third = form.replace('P', program).replace('N', named(3));
      const shapes = `a["${named(1)}"] & b["${named(2)}"] & c["${third}"]`;
      const text = `flowchart TB\nv[AWS NLB]\nsubgraph M[Cluster]\n${shapes}\nend\n${line}`;
      const { design } = (await openText(text, 'a.mmd')).result;
      expect(design?.topology.checks.leftOut?.[0]?.kind).toBe('guessed-drawing');
    }),
    { numRuns: 30 },
  );
});
