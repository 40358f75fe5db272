import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { templateById } from '../../design/model/templates/registry.ts';
import { drawView } from './registry.ts';
import type { AskedOptions } from './view-options.ts';
import type { ViewId } from './view.ts';

const textOf = (template: string, view: ViewId, options: AskedOptions = {}): string =>
  drawView(indexTopology(templateById(template)!.build()), view, options).text;

it('names the location that holds too many votes', () => {
  expect(textOf('bad-two-zones-2-1', 'etcd')).toContain('1 member<br/>Fails if zone-a is lost');
  expect(textOf('stacked-3-zones', 'etcd')).not.toContain('Fails if');
});

it('joins each API server to the member on its host', () => {
  const text = textOf('stacked-3-zones', 'cluster', { detail: 'components' });
  expect(text.match(/(master-\d)-api --> \1-etcd/g)).toHaveLength(3);
});

it('writes “standby” into a load balancer without an endpoint, and not on its lines', () => {
  const text = textOf('load-balanced-masters', 'traffic');
  expect(text).toMatch(/lb1.*<br\/>active"[^]*lb2.*<br\/>standby"/);
  expect(text).not.toContain('|standby|');
});

it('does not repeat the title of a view that the design is named after', () => {
  const caption = { heading: 'Load balancing', verdict: '' };
  expect(textOf('vrrp-pair', 'load-balancing', { caption })).toContain('title: "Load balancing"');
});
