import { describe, expect, it } from 'vitest';
import { planChange } from '../../change/make-plan.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { interfaceComments } from '../../design/site/found-interface.ts';
import { unfilledValuesOf } from '../../design/site/open-values.ts';
import { importedDesign } from '../../testing/imports/host-files.ts';
import { topology } from '../../testing/topology-builder.ts';
import { compareHosts } from './compare-hosts.ts';
import { expectedInstalledFiles } from './designed-files.ts';
import { listedPlaceholders, withOnlyPlaceholders } from '../../testing/designs/placeholders.ts';

describe.each([
  ['keepalived', topology().stacked(3).loadBalancers(2).vip('10.0.0.100').build()],
  ['kube-vip', topology().stacked(3).kubeVip('10.0.0.100').build()],
])('an interface that install.sh finds for %s', (_, named) => {
  const design = withOnlyPlaceholders(named, ['eth0']);
  const { files } = expectedInstalledFiles(design);
  const installed = files.map((file) => ({
    ...file,
    text: file.text
      .replace(interfaceComments.open, interfaceComments.found)
      .replaceAll('eth0', 'ens7'),
  }));

  it('is no value to fill in', () => {
    expect(unfilledValuesOf(indexTopology(design)).map(({ what }) => what)).not.toContain(
      'interface',
    );
  });

  it('is no difference, unless the design names another', async () => {
    const settings = async (of: typeof named): Promise<string[]> =>
      (await compareHosts(of, installed)).programs
        .flatMap(({ differences }) => differences)
        .map(({ setting }) => setting);
    expect(await settings(design)).toEqual([]);
    expect(await settings(named)).toContain('interface');
  });

  it('is imported from the hosts, but not from the bundle', async () => {
    expect(listedPlaceholders((await importedDesign(files))!)).toEqual(['eth0']);
    const running = await importedDesign(installed);
    expect(running?.hosts.map((host) => host.interface)).toContain('ens7');
  });

  it('gives a plan no step', () => {
    const hosts = named.hosts.map((host) => ({ ...host, interface: 'ens7' }));
    expect(planChange({ ...named, hosts }, design)).toMatchObject({ steps: [], obstacles: [] });
  });
});
