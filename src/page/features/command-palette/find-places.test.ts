import { expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { installers } from '../../../design/model/control-plane/installer.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { rules } from '../../../verdict/diagnostics/registry.ts';
import { findSettings } from '../../platform/search/find-settings.ts';
import { choiceEntries, fieldEntries, findPlaces, ruleEntries } from './find-places.ts';

const design = topology().stacked(3).loadBalancers(2).vip('10.0.0.100').build();
const choices = choiceEntries(indexTopology(design));

it.each([
  ['k3s', { to: 'setting', field: { name: 'installer' } }],
  ['aws', { to: 'setting', field: { name: 'environment' } }],
  ['kubernetes 1.36', { to: 'setting', field: { name: 'kubernetesVersion' } }],
  ['external etcd', { to: 'inspector', field: { name: 'placement' } }],
  ['nginx', { to: 'inspector', field: { name: 'software' } }],
  ['kube-vip', { to: 'front' }],
])('finds where “%s” is chosen', (query, place) => {
  expect(findPlaces(choices, query, 'en')[0]?.place).toMatchObject(place);
});

it.each([
  ['heartbeat interval', design.etcdClusters[0]?.id, 'heartbeatInterval'],
  ['max connections', 'lb1', 'maxConnections'],
])('finds the inspector’s field “%s” once', (query, element, name) => {
  const found = findPlaces(fieldEntries(indexTopology(design)), query, 'en');
  expect(found.map(({ place }) => place)).toMatchObject([{ element, field: { name } }]);
});

it('lists every installer, and no id twice', () => {
  const found = findPlaces(choices, 'installer', 'en').filter((it) => it.detail === 'Installer');
  expect(found).toHaveLength(Object.keys(installers).length);
  expect(new Set(choices.map(({ id }) => id)).size).toBe(choices.length);
});

it('finds every rule first by its id', () => {
  const entries = ruleEntries(rules);
  expect(rules.filter(({ id }) => findPlaces(entries, id, 'en')[0]?.detail !== id)).toEqual([]);
});

it('finds the cluster’s name by what people want to do', () => {
  expect(findSettings(design, 'rename cluster', 'en')[0]?.setting.name).toBe('clusterName');
});
