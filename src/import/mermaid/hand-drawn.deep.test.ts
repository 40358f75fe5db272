import { describe, expect, it } from 'vitest';
import { renderMessage } from '../../design/model/message.ts';
import { importOutcome, openText } from '../../testing/imports/opened-text.ts';
import { sampleDocumentDiagrams } from '../../testing/imports/seed-page.ts';
import type { ImportCandidate } from '../import-candidate.ts';
import type { Correction } from './corrections.ts';

const open = (lines: readonly string[], corrections: readonly Correction[] = []) =>
  openText(['flowchart TB', ...lines].join('\n'), 'drawing.mmd', { corrections });
const outcomeOf = async (...lines: string[]) => importOutcome(await open(lines));
const saying = (words: string) => expect.stringContaining(words) as string;

const vip = 'v["kube-vip 10.20.0.10"]';
const twoStacked = `${vip} --> a["cp-1<br/>master + etcd"] & b["cp-2<br/>master + etcd"]`;
const twoMasters = `${vip} --> a[master-1] & b[master-2]`;
const threeStacked = ['a', 'b', 'c']
  .map((id, at) => `${id}["cp-${at + 1}<br/>10.20.0.1${at + 1}<br/>master + etcd"]`)
  .join(' & ');
const withWitness = [
  'a["srv-a<br/>10.20.0.11<br/>master + etcd"]',
  'b["srv-b<br/>10.20.0.12<br/>master + etcd"]',
  'c["srv-c<br/>10.20.0.13<br/>etcd"]',
  `${vip} --> a & b`,
];
const box = (title: string, inside: string, id = 'E') => `subgraph ${id}[${title}]\n${inside}\nend`;
const threeMembers = 'e1[etcd-1] & e2[etcd-2] & e3[etcd-3]';

it.each([
  ['w1 & w2 --> a', ['dialed']],
  ['w1 & w2 <--> a', ['dialed']],
  ['a <--> w1 & w2', ['dialed']],
  ['w1 --> a\nw2 --> b', ['dialed']],
  ['w1 --> a & b & c\nw2 --> b', ['dialed']],
  ['w1 & w2 --> a & b & c', []],
  ['w1 & w2 --> v', []],
  ['a --> w1 & w2', []],
])('marks workers that point to only one of the masters: %s', async (lines, marks) => {
  const workers = 'w1[worker-1] & w2[worker-2]';
  expect(await outcomeOf(`${vip} --> ${threeStacked}`, workers, lines)).toMatchObject({ marks });
});

it.each([
  ['v[VIP 10.20.0.10]', 'w1 & w2 --> l1', ['dialed']],
  ['v[VIP 10.20.0.10]', 'w1 --> l1\nw2 --> l2', ['dialed']],
  ['v[AWS NLB]', 'w1 & w2 --> l1', ['dialed']],
  ['v[VIP 10.20.0.10]', 'w1 & w2 --> l1 & l2', []],
  ['v[VIP 10.20.0.10]', 'w1 & w2 --> v', []],
])('marks workers that pass %s to only one load balancer: %s', async (endpoint, lines, marks) => {
  const balancers = 'l1[haproxy-1] & l2[haproxy-2]';
  const workers = 'w1[worker-1] & w2[worker-2]';
  const front = `${endpoint} --> ${balancers} --> ${threeStacked}`;
  expect(await outcomeOf(front, workers, lines)).toMatchObject({ marks });
});

it.each([
  ['keepalived MASTER 110', 'app'],
  ['8443 to masters 6443', 'app'],
  ['to cp-1, cp-2, cp-3', 'app'],
  ['haproxy', 'ingress-controller-1'],
])('sees no further master in “%s” or “%s”', async (detail, app) => {
  const front = `v[VIP 10.20.0.10] --> l1["lb-1<br/>${detail}"] & l2[lb-2] --> ${threeStacked}`;
  const outcome = await outcomeOf(front, `w[worker-1] --> i[${app}]`);
  expect(outcome).toMatchObject({ masters: 3, marks: [] });
});

describe('the members of a diagram', () => {
  it('form one cluster with a witness', async () => {
    const candidate = await open([...withWitness, 'a <--> b <--> c <--> a']);
    expect(importOutcome(candidate)).toMatchObject({ voters: [3], marks: [], colour: 'green' });
    const cluster = candidate.result.design!.elements.find((e) => e.readAs === 'etcd-cluster')!;
    expect(renderMessage(cluster.evidence, 'en')).toBe(
      'Only some of its etcd members are on the same host as a master.',
    );
    const notes = candidate.result.design!.notes.map((note) => renderMessage(note, 'en'));
    expect(notes.join()).not.toContain('no line from');
  });

  it('form one cluster if no line joins the witness', async () => {
    expect(await outcomeOf(...withWitness)).toMatchObject({ voters: [3] });
  });

  it.each([
    ['in a third site', box('Site C', 'w[etcd witness]')],
    ['in the box of its host', box('srv-9', 'w[etcd]')],
  ])('include a witness %s', async (_, witness) => {
    expect(await outcomeOf(twoStacked, witness, 'a <--> w')).toMatchObject({
      voters: [3],
      marks: [],
    });
  });

  it('stay two clusters in two boxes of three', async () => {
    const second = box('second etcd', 'f1[etcd-4] & f2[etcd-5] & f3[etcd-6]', 'F');
    expect(
      await outcomeOf(twoMasters, box('etcd main', threeMembers), second, 'a & b --> E & F'),
    ).toMatchObject({ voters: [3, 3], marks: [] });
  });

  it.each([
    'e1[etcd cluster node A] & e2[etcd cluster node B] & e3[etcd cluster node C]',
    'e1[etcd leader] & e2[etcd follower 1] & e3[etcd follower 2]',
    'e["etcd v3<br/>3 nodes"]',
    'e["etcd v3<br/>x3"]',
  ])('are three in %s', async (members) => {
    expect(await outcomeOf(twoMasters, `a & b --> ${members}`)).toMatchObject({
      voters: [3],
      colour: 'green',
    });
  });

  it('stay stacked beside a box of external clients', async () => {
    const pairs = [1, 2, 3].map((n) => `v --> m${n}[master-${n}] --> e${n}[etcd-${n}]`);
    expect(await outcomeOf(vip, box('External Clients', 'k[kubectl]'), ...pairs)).toMatchObject({
      hosts: 3,
    });
  });
});

describe('a doubtful member completes no quorum', () => {
  it.each([
    ['a learner', twoStacked, 'b <--> c["srv-c<br/>10.20.0.13<br/>etcd learner"]'],
    ['two learners', twoStacked, 'a --- c[etcd learner 1] & d[etcd learner 2]'],
    ['a learner in a host’s box', twoStacked, `${box('srv-9', 'c[etcd learner]')}\na --- c`],
    ['a learner on a master', twoStacked, 'v --> c["cp-3<br/>master + etcd learner"]'],
    ['an external learner', twoMasters, 'a & b --> c[etcd-1] & d[etcd-2] & e[etcd-3 learner]'],
    ['a symbol', twoStacked, 'a & b --> e[(etcd)]'],
    ['a symbol with a version', twoStacked, 'a & b --> e[(etcd v3)]'],
    ['a symbol with a port', twoStacked, 'a & b --> e[("etcd<br/>port 2379")]'],
    ['a symbol with a quorum', twoStacked, 'a & b --> e[("etcd quorum 2 of 3")]'],
    ['a symbol with an address', twoStacked, 'a & b --> e[("etcd cluster<br/>10.20.0.50")]'],
    ['a symbol as a box', twoStacked, `${box('etcd cluster', 'x[(cluster state)]')}\na & b --> E`],
    ['a symbol behind members', twoMasters, 'a & b --> c[etcd-1] & d[etcd-2] --> e[(etcd)]'],
    ['a counted symbol', twoStacked, 'a & b --> e["etcd cluster (3 members)"]'],
    ['a second shape of each member', twoStacked, 'a --> c[etcd-1]\nb --> d[etcd-2]'],
  ])('%s', async (_, masters, rest) => {
    const { voters, colour } = await outcomeOf(masters, rest);
    expect([voters[0], colour]).toEqual([2, 'red']);
  });

  it('unless the user corrects its shape to a member', async () => {
    const corrected = await open([twoStacked, 'a & b --> e[(etcd)]'], [{ node: 'e', as: 'etcd' }]);
    expect(importOutcome(corrected)).toMatchObject({ voters: [3], marks: [] });
  });

  it.each([
    [twoStacked, { hosts: 2, voters: [2], colour: 'red' }],
    [`${vip} --> ${threeStacked}`, { hosts: 3, voters: [3], colour: 'green' }],
    [twoMasters, { hosts: 2, voters: [] }],
  ])('and “etcd cluster” is no member beside %s', async (masters, expected) => {
    expect(await outcomeOf(masters, 'a & b --> e[(etcd cluster)]')).toMatchObject(expected);
  });
});

describe('a shape is on the host', () => {
  it('that it names, and repeats the role of that host', async () => {
    const named = ['a', 'b', 'c'].map(
      (id, at) => `e${id}["etcd member ${at + 1}<br/>(srv-${id})"]`,
    );
    const lines = 'a -.-> ea\nb -.-> eb\nc -.-> ec';
    expect(
      await outcomeOf(...withWitness, box('etcd cluster', named.join('\n')), lines),
    ).toMatchObject({ hosts: 3, masters: 2, voters: [3], marks: [] });
  });

  it('that another member names too', async () => {
    const named = [1, 1, 2].map((host, at) => `e${at}["etcd-${at + 1}<br/>(master-${host})"]`);
    expect(
      await outcomeOf(twoMasters, box('etcd cluster', named.join('\n')), 'a & b --> E'),
    ).toMatchObject({ hosts: 2, voters: [3], verdict: saying('Fails if master-1 is lost') });
  });

  it('with its address, if several pairs have one', async () => {
    const layer = (role: string) =>
      [1, 2, 3].map((n) => `${role}${n}["${role}-${n}<br/>10.20.0.1${n}"]`).join(' & ');
    expect(await outcomeOf(`${vip} --> ${layer('master')} --> ${layer('etcd')}`)).toMatchObject({
      hosts: 3,
      voters: [3],
      colour: 'green',
    });
  });

  it('but one pair with one address is a typing error', async () => {
    const balancers = 'l1["lb-1<br/>10.20.0.11"] & l2["lb-2<br/>10.20.0.22"]';
    expect(
      await outcomeOf(`v["VIP 10.20.0.10"] --> ${balancers} --> ${threeStacked}`),
    ).toMatchObject({
      hosts: 5,
      colour: 'red',
      verdict: saying('lb-1 and cp-1 have the same address'),
    });
  });
});

describe('a missing line is unknown', () => {
  const [address, balancers] = ['v["VIP 10.20.0.10"]', 'l1[HAProxy 1] & l2[HAProxy 2]'];

  it.each([
    [[address, threeStacked], [], 'if 10.20.0.10 is served by a redundant load balancer'],
    [[`${address} --> ${balancers}`, threeStacked], [], 'forwards to all masters'],
    [[`${address} --> l[Load balancer] --> ${threeStacked}`], [], 'if there is a second'],
  ])('in %j', async (lines, marks, words) => {
    expect(await outcomeOf(...lines)).toMatchObject({
      marks,
      colour: 'amber',
      verdict: saying(words),
    });
  });

  it('but a loose VIP beside a connected one is no endpoint', async () => {
    expect(await outcomeOf(`${vip} --> ${threeStacked}`, 'w["VIP 10.20.0.99"]')).toMatchObject({
      colour: 'green',
    });
  });
});

describe('a diagram that Quorate did not draw', () => {
  const marksOf = ({ result }: ImportCandidate) => result.design?.topology.checks.leftOut;

  it('needs a confirmation, and keeps each whole label for it', async () => {
    const label = 'cp-4<br/>master + etcd<br/>(ordered, not delivered)';
    const candidate = await open([
      `${vip} --> ${threeStacked} & d["${label}"]`,
      'a -. same chassis .- b',
    ]);
    expect(marksOf(candidate)).toEqual([
      { kind: 'guessed-drawing', place: 'drawing' },
      { kind: 'label-words', place: 'drawing', about: 'cp-4' },
    ]);
    const { shapes, guesses = [] } = candidate.result.design!;
    expect(shapes.at(-1)).toMatchObject({
      label: saying('not delivered'),
      readAs: 'control-plane+etcd',
    });
    expect(guesses.map((each) => renderMessage(each, 'en'))).toContainEqual(saying('same chassis'));
  });

  it('needs none if a correction states each part', async () => {
    const masters = ['a', 'b', 'c'].map((node) => ({ node, as: 'control-plane+etcd' }));
    const lines = [`${vip} --> ${threeStacked}`];
    expect(marksOf(await open(lines, masters))).toHaveLength(1);
    expect(marksOf(await open(lines, [...masters, { node: 'v', as: 'kube-vip' }]))).toBeUndefined();
  });

  it('is refused if it is a tree of files', async () => {
    const { result } = await open([
      'r[Root of trust] --> a[apiserver.crt] & b[apiserver-kubelet-client.crt]',
      's[etcd CA] --> c["etcd/peer.crt"] & d["etcd/server.crt"]',
    ]);
    expect(!result.ok && renderMessage(result.failure.message, 'en')).toContain('shows files');
  });

  it('is found between the colons of Azure DevOps', async () => {
    const page = `# Cluster\n\n::: mermaid\ngraph TD\n${vip} --> ${threeStacked}\n:::\nText\n`;
    expect(importOutcome(await openText(page))).toMatchObject({ masters: 3, voters: [3] });
  });

  it('is not named after the clipboard', async () => {
    const { result } = await openText(`graph TD\n${twoStacked}`, 'clipboard');
    expect(result.design?.name).toBe('cluster');
  });
});

it.each(['3x NVMe', 'NVMe x3'])('does not read “%s” below a host as three hosts', async (disks) => {
  expect(
    await outcomeOf(`${vip} --> a["master-1<br/>${disks}"] --> ${threeMembers}`),
  ).toMatchObject({ masters: 1, colour: 'red' });
});

it('asks about a box that may be the one host of all members', async () => {
  expect(await outcomeOf(twoMasters, box('server-9', threeMembers), 'a & b --> E')).toMatchObject({
    colour: 'amber',
    verdict: saying('“server-9” is not a hypervisor'),
  });
});

it('does not ask about a box because of the boxes inside the masters', async () => {
  const { verdict } = importOutcome(await openText(sampleDocumentDiagrams()[3]!, 'seed.mmd'));
  expect(verdict).toBe(
    'Fails if lb is lost, unless there is a second load balancer. If so: Survives the loss of any one host.',
  );
});
