import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { runCommands } from '../../../testing/edits/run-commands.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { cloudProviders, environments } from '../../model/topology.ts';
import type { Command } from '../command.ts';

const masters = topology().stacked(3).build();
const addBalancer: Command = { type: 'add-endpoint', kind: 'cloud-lb' };
const design = runCommands(masters, addBalancer);
const setEnvironment = (environment: string): Command => ({
  type: 'update-settings',
  part: 'cluster',
  patch: { environment },
});
const setProvider = (provider: string): Command => ({
  type: 'update-element',
  collection: 'endpoints',
  id: design.endpoints[0]!.id,
  patch: { provider },
});

it('has the cloud that was named last in both fields', async () => {
  const edits = fc.constantFrom(
    ...environments.map(setEnvironment),
    ...cloudProviders.map(setProvider),
  );
  const clouds = fc.constantFrom(...cloudProviders.filter((each) => each !== 'other'));
  await fc.assert(
    fc.property(
      fc.array(edits),
      fc.constantFrom(setEnvironment, setProvider),
      clouds,
      (earlier, name, cloud) => {
        expect(runCommands(design, ...earlier, name(cloud))).toMatchObject({
          cluster: { environment: cloud },
          endpoints: [{ provider: cloud }],
        });
      },
    ),
    { seed: 1 },
  );
});

it.each(environments)('gives the same design whenever %s is chosen', (environment) => {
  expect(runCommands(design, setEnvironment('azure'), setEnvironment(environment))).toEqual(
    runCommands(masters, setEnvironment(environment), addBalancer),
  );
});

it('keeps both fields of a stored design through other edits', () => {
  const stored = topology().stacked(3).cloudLoadBalancer('aws').build();
  expect(
    runCommands(stored, { type: 'rename', id: stored.endpoints[0]!.id, name: 'nlb' }),
  ).toMatchObject({ cluster: { environment: 'on-premises' }, endpoints: [{ provider: 'aws' }] });
});

it('does not believe that the load balancer of another cloud spans the same zones', () => {
  const zones = ['zone-a', 'zone-b', 'zone-c'];
  const aws = topology()
    .cluster({ environment: 'aws' })
    .zones(3)
    .stacked(3)
    .cloudLoadBalancer('aws', { zones })
    .build();
  const onEndpoint = { ...setProvider('other'), id: aws.endpoints[0]!.id };
  for (const edit of [setEnvironment('other'), onEndpoint])
    expect(runCommands(aws, edit).endpoints).toMatchObject([{ provider: 'other', zones: [] }]);
  expect(runCommands(aws, setEnvironment('gcp')).endpoints).toMatchObject([{ zones }]);
});
