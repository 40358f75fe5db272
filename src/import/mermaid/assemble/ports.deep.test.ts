import { expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { buildSite } from '../../../design/site/site.ts';
import { readFlowchart } from '../read-flowchart.ts';
import { parseFlowchart } from '../parse/flowchart-parser.ts';

const masters = 'a[Master 1] & b[Master 2] & c[Master 3]';
const pair = `p[HAProxy 1] & q[HAProxy 2] --> ${masters}`;

it.each([
  ['AWS NLB<br/>k8s.shop.corp:443', masters, 443],
  ['F5 10.3.0.9:8443', masters, 8443],
  ['VIP 10.3.0.9:16443', pair, 16_443],
  ['VIP :8443', pair, 8443],
  ['VIP fd00::9', pair, 6443],
  ['VIP fd00:1:443::9', pair, 6443],
  ['VIP 10.3.0.9:80, 10.3.0.9:443', pair, 6443],
])('clients reach “%s” at its port', async (label, behind, port) => {
  const parsed = await parseFlowchart(`flowchart TB\nv["${label}"] --> ${behind}`);
  if (!parsed.ok) throw new Error('not read');
  const { topology } = readFlowchart(parsed.flowchart, 'test', []).design;
  expect(buildSite(indexTopology(topology)).endpoint.port).toBe(port);
});
