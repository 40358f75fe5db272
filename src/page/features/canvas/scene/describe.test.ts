import { expect, it } from 'vitest';
import { indexTopology } from '../../../../design/graph/topology-index.ts';
import { translate } from '../../../../locales/text-table.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { texts } from '../texts.ts';
import { describeLink, describeShape } from './describe.ts';

it('calls each component by its role and its host, never by its stored name', () => {
  const design = topology().stacked(1).loadBalancers(1).build();
  const components = design.components.map((each) => ({ ...each, name: 'stored' }));
  const index = indexTopology({ ...design, components });
  const t = translate(texts, 'en');
  const none = { severities: new Map(), counts: new Map() };
  const say = (id: string): string => describeShape(index, none, id, t, ({ en }) => en);
  expect(say('m1')).toBe('API server, on host master-1, reached from lb-1');
  expect(say('host-lb1')).toMatch(/^host lb-1, load balancer, .*forwards to master-1$/);
  expect(describeLink(index, 'lb1', 'm1', t)).toBe('Link from lb-1 to master-1');
});
