import { beforeAll, describe, expect, it } from 'vitest';
import { runCommands } from '../../testing/edits/run-commands.ts';
import { confirmImport } from '../../verdict/unknown/questions.ts';
import { printedVerdict } from '../../testing/verdict/printed-verdict.ts';
import { checkDesign } from '../../verdict/diagnostics/run.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { readFlowchart } from './read-flowchart.ts';
import { parseFlowchart } from './parse/flowchart-parser.ts';

beforeAll(async () => {
  // Loads Mermaid, which takes a while on a busy machine.
  await parseFlowchart('flowchart LR\n a');
});

async function importAndCheck(text: string) {
  const parsed = await parseFlowchart(text);
  const reading = parsed.ok && readFlowchart(parsed.flowchart, 'sketch');
  if (!reading || !reading.ok) throw new Error('not read');
  const index = indexTopology(runCommands(reading.design.topology, confirmImport));
  const { diagnostics, unknown } = checkDesign(index);
  return {
    rules: diagnostics.map(({ rule }) => rule),
    unknown: unknown.map(({ fact }) => fact),
    verdict: printedVerdict(index),
  };
}

const masters = 'm1[master 1] & m2[master 2] & m3[master 3]';

const noEtcd = /^No verdict yet: the design has no etcd\.$/;

describe('what a diagram does not show is unknown', () => {
  it.each([
    ['no etcd and no VIP', `flowchart LR\n lb1[HAProxy 1] & lb2[HAProxy 2] --> ${masters}`, noEtcd],
    [
      'the same with NGINX, from top to bottom',
      `graph TD\n a[nginx A] & b[nginx B] --> x[kube-apiserver a] & y[kube-apiserver b] & z[kube-apiserver c]`,
      noEtcd,
    ],
    [
      'no etcd behind two masters',
      `flowchart LR\n vip[VIP 2001:db8::9] --> lb1[HAProxy 1] & lb2[HAProxy 2] --> m1[控制平面 1] & m2[控制平面 2]`,
      noEtcd,
    ],
    [
      'no load balancer',
      `flowchart TD\n subgraph h1\n m1[master] --- e1[(etcd)]\n end\n subgraph h2\n m2[master] --- e2[(etcd)]\n end\n subgraph h3\n m3[master] --- e3[(etcd)]\n end`,
      /^Fails if \S+ is lost, unless there is a load balancer in front of the masters\./,
    ],
  ])('%s', async (_, text, expected) => {
    const { rules, verdict } = await importAndCheck(text);
    expect(rules).toEqual([]);
    expect(verdict).toMatch(expected);
  });

  it('also the address of a VIP', async () => {
    const text = `flowchart LR\n v[VIP] --> a[HAProxy 1] & b[HAProxy 2] --> ${masters}`;
    const { rules, unknown } = await importAndCheck(text);
    expect([rules, unknown]).toEqual([[], expect.arrayContaining(['vip-address'])]);
  });

  it('but what it shows can be wrong', async () => {
    const one = await importAndCheck(`flowchart LR\n lb[HAProxy] --> ${masters}`);
    expect(one.rules).toEqual(['lb/single-host']);
    const member = await importAndCheck(`flowchart LR\n lb[HAProxy] --> ${masters} --> e[(etcd)]`);
    expect(member.rules).toContain('etcd/single-member');
  });
});
