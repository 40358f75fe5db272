import { propertyLabels } from '../../../src/design/model/properties/registry.ts';
import { rule as listenDns } from '../../../src/verdict/diagnostics/rules/etcd/listen-dns.ts';
import { rule as nopreemptWeight } from '../../../src/verdict/diagnostics/rules/lb/nopreempt-weight.ts';
import { rule as masterMin } from '../../../src/verdict/diagnostics/rules/sizing/master-min.ts';
import { expect, test } from '../../support/fixtures.ts';
import { placedIn } from '../../support/pages/canvas.ts';
import { namedBy, partOfLabel, reportedBy } from '../../support/labels.ts';

test.beforeEach(async ({ unopened: designer }) => {
  await designer.startFrom('stacked-3-zones');
});

test('an invalid address is refused, a host can have two, and hosts share their hardware', async ({
  unopened: designer,
}) => {
  const { canvas, inspector, page, problems } = designer;
  await canvas.select(canvas.shape('host', 'master-1'));
  await expect(inspector.title).toHaveText('master-1');
  const addresses = inspector.text('host.addresses');
  await inspector.enter(addresses, '10.0.0.999');
  await expect(addresses).toHaveAccessibleDescription(/10\.0\.0\.999.* is not an IP address/);
  await expect(addresses).toHaveAttribute('aria-invalid', 'true');
  await expect(designer.undoButton()).toBeDisabled();

  await inspector.enter(addresses, '10.0.0.21, 2001:db8::11');
  await expect(addresses).not.toHaveAttribute('aria-invalid', 'true');
  const host = (await designer.topology()).hosts.find(({ name }) => name === 'master-1');
  expect(host?.addresses).toEqual(['10.0.0.21', '2001:db8::11']);

  await test.step('the hardware of several hosts is set once, and reported as too small', async () => {
    await page.keyboard.down('Shift');
    await canvas.select(canvas.shape('host', 'master-2'));
    await page.keyboard.up('Shift');
    await expect(inspector.root).toContainText(partOfLabel('inspector:several', { count: 2 }));
    await inspector.section('hardware').click();
    await inspector.enter(inspector.number('host.cpus'), '1');
    await inspector.choose('host.disk', { value: 'ssd' });
    await designer.openPanel('problems');
    await expect(problems.of('sizing/master-min')).toHaveCount(2);
    await canvas.select(canvas.shape('host', 'master-2'));
    await expect(inspector.number('host.cpus')).toHaveAccessibleDescription(reportedBy(masterMin));
    await inspector.enter(inspector.number('host.cpus'), '4');
    await designer.openPanel('problems');
    await expect(problems.of('sizing/master-min')).toHaveCount(1);
    const { hosts } = await designer.topology();
    const said = hosts.flatMap(({ name, cpus, disk }) =>
      cpus === undefined ? [] : { name, cpus, disk },
    );
    expect(said).toEqual([
      { name: 'master-1', cpus: 1, disk: 'ssd' },
      { name: 'master-2', cpus: 4, disk: 'ssd' },
    ]);
  });
});

test('an invalid port is refused, equal priorities are reported, and a VIP has its own properties', async ({
  unopened: designer,
}) => {
  const { canvas, inspector, problems } = designer;
  await canvas.select(canvas.shape('load-balancer', 'lb-1'));
  const before = await designer.saveFile();
  await inspector.open('listening');
  const port = inspector.number('load-balancer.port');
  await inspector.enter(port, '70000');
  await expect(port).toHaveAccessibleDescription(/65535/);
  await expect(port).toHaveAttribute('aria-invalid', 'true');
  await inspector.enter(port, 'http');
  await expect(port).toHaveAccessibleDescription(/^Enter a number\./);
  expect(await designer.saveFile()).toEqual(before);

  await inspector.enter(port, '8443');
  await expect(port).not.toHaveAttribute('aria-invalid', 'true');
  await expect(canvas.shape('vip', 'api-vip')).toContainText(':8443');

  await canvas.select(canvas.shape('load-balancer', 'lb-2'));
  await inspector.open('vips');
  await inspector.enter(inspector.number('load-balancer.priority'), '110');
  await designer.openPanel('problems');
  await expect(problems.of('lb/priority-equal')).toHaveCount(1);
  await canvas.select(canvas.shape('load-balancer', 'lb-2'));
  await inspector.choose('load-balancer.software', { name: 'NGINX' });
  await inspector.choose('load-balancer.healthCheck', { name: 'TCP' });

  await canvas.select(canvas.shape('vip', 'api-vip'));
  await inspector.open('advanced');
  await inspector.enter(inspector.number('vip.virtualRouterId'), '300');
  await designer.openPanel('problems');
  await expect(problems.of('lb/vrid-range')).toHaveCount(1);
  await canvas.select(canvas.shape('vip', 'api-vip'));
  await inspector.open('advanced');
  await inspector.enter(inspector.number('vip.virtualRouterId'), '52');
  const address = inspector.text('vip.address');
  await inspector.enter(address, '10.0.0');
  await expect(address).toHaveAccessibleDescription(/10\.0\.0\b/);
  await inspector.enter(address, '10.0.0.50');
  await inspector.toggle('vip.unicast').click();

  const { components, endpoints } = await designer.topology();
  expect(components.find(({ id }) => id === 'lb-2')).toMatchObject({
    software: 'nginx',
    healthCheck: 'tcp',
    priority: 110,
  });
  expect(endpoints[0]).toMatchObject({
    address: '10.0.0.50',
    virtualRouterId: 52,
    unicast: false,
  });
});

test('keepalived and HAProxy settings reach their files, with problems at the field', async ({
  unopened: designer,
}) => {
  const { canvas, inspector, files } = designer;
  await canvas.select(canvas.shapes('vip').first());
  await expect(inspector.section('advanced')).toHaveAttribute('aria-expanded', 'false');
  await inspector.section('advanced').click();
  await inspector.enter(inspector.number('vip.checkWeight'), '-5');
  const weight = inspector.number('vip.checkWeight');
  await expect(weight).toHaveAccessibleDescription(reportedBy(nopreemptWeight, { weight: -5 }));
  await inspector.toggle('vip.preempt').click();
  await expect(weight).not.toHaveAccessibleDescription(reportedBy(nopreemptWeight));
  await inspector.enter(weight, '-30');

  await canvas.select(canvas.shape('load-balancer', 'lb-1'));
  await inspector.open('limits');
  const idle = inspector.number('load-balancer.idleTimeout');
  await inspector.enter(idle, '35');
  await expect(idle).toHaveAccessibleDescription(/\b35\b/);

  await designer.openPanel('files');
  const keepalived = 'hosts/lb-1/etc/keepalived/keepalived.conf';
  await files.open(keepalived);
  await expect(files.content(keepalived)).toContainText('weight -30');
  const haproxy = 'hosts/lb-1/etc/haproxy/haproxy.cfg';
  await files.open(haproxy);
  await expect(files.content(haproxy)).toContainText('timeout client 35s');
});

test('properties of the design: name, profile, networks', async ({ unopened: designer }) => {
  const { inspector, page, problems } = designer;
  await designer.openPanel('settings');
  await designer.rename('Prod Berlin');
  await inspector.choose('checks.profile', { value: 'learning' });
  await inspector.choose('cluster.environment', { value: 'aws' });
  const pods = inspector.text('cluster.podSubnets');
  await pods.pressSequentially('10.300.0.0/16');
  await pods.press('Enter');
  await expect(pods).toHaveAccessibleDescription(/10\.300\.0\.0\/16 is not a valid network/);
  await pods.press('Escape');
  await pods.pressSequentially('10.50.0.0/16, 10.60.0.0/16');
  await pods.press('Enter');
  await expect(pods).toHaveAccessibleDescription(/at most one IPv4 network/);
  await pods.press('Escape');
  await pods.pressSequentially('10.96.0.0/12');
  await designer.openPanel('hosts');
  await inspector.enter(
    page.getByRole('textbox', { name: 'DNS name of the API' }),
    'api.prod.example',
  );
  await designer.openPanel('problems');
  await expect(problems.of('lb/vrrp-public-cloud')).toHaveCount(1);
  await expect(problems.of('network/pod-service-overlap')).toHaveCount(1);
  const { metadata, checks, cluster } = await designer.topology();
  expect(metadata.name).toBe('Prod Berlin');
  expect(checks.profile).toBe('learning');
  expect(cluster).toMatchObject({ environment: 'aws', endpoint: 'api.prod.example' });
});

test('several selected hosts move together, and an etcd member can be a learner', async ({
  unopened: designer,
}) => {
  const { canvas, inspector, page, verdict } = designer;
  await canvas.select(canvas.shape('host', 'worker-1'));
  await page.keyboard.down('Shift');
  await canvas.select(canvas.shape('host', 'worker-2'));
  await page.keyboard.up('Shift');
  await expect(inspector.root).toContainText(partOfLabel('inspector:several', { count: 2 }));
  await inspector.choose('fields.moveTo', { name: 'zone-c' });
  for (const name of ['worker-1', 'worker-2'])
    await expect(canvas.shape('host', name)).toHaveAccessibleName(placedIn('zone', 'zone-c'));
  await designer.undoButton(/\b2\b/).click();
  await expect(canvas.shape('host', 'worker-1')).toHaveAccessibleName(placedIn('zone', 'zone-a'));

  await canvas.select(canvas.shape('etcd', 'master-3'));
  await expect(inspector.root).toContainText(
    partOfLabel('inspector:quorum', { count: 3, quorum: 2 }),
  );
  await inspector.toggle('fields.learner').click();
  await expect(inspector.root).toContainText(
    partOfLabel('inspector:quorum', { count: 2, quorum: 2, tolerated: 0 }),
  );
  await expect(canvas.shape('etcd', 'master-3')).toContainText(partOfLabel('canvas:learner'));
  await expect(verdict.fails('')).toBeVisible();
  await expect(designer.undoButton()).toBeEnabled();
  await designer.undoButton().click();
  await expect(verdict.survives('host')).toBeVisible();
});

test('flags, feature gates and versions of the control plane are set and checked', async ({
  unopened: designer,
}) => {
  const { canvas, inspector, page, problems } = designer;
  await designer.openPanel('settings');
  await inspector.root.getByRole('button', { name: /^Flags and feature gates/ }).click();
  await inspector.text('cluster.featureGates').pressSequentially('Some=maybe\n');
  await expect(inspector.text('cluster.featureGates')).toHaveAccessibleDescription(
    /RootlessControlPlane=true/,
  );
  await page.keyboard.press('Escape');
  await inspector.text('cluster.featureGates').pressSequentially('Some=false\n');
  const manager = inspector.root.getByRole(
    'group',
    namedBy(propertyLabels('cluster', ['controllerManagerOptions'])),
  );
  await manager.getByRole('button', namedBy('inspector:addOption')).click();
  await inspector.enter(
    manager.getByRole('textbox', namedBy('inspector:fields.optionName')),
    '--leader-elect',
  );
  await inspector.enter(
    manager.getByRole('textbox', namedBy('inspector:fields.optionValue')),
    'false',
  );
  await designer.openPanel('problems');
  await expect(problems.of('control-plane/leader-elect-off')).toHaveCount(1);

  await canvas.select(canvas.shape('worker', 'worker-1'));
  await inspector.enter(inspector.text('worker.version'), '1.99.1');
  await designer.openPanel('problems');
  await expect(problems.of('control-plane/version-skew')).toHaveCount(1);
  const { cluster, components } = await designer.topology();
  expect(cluster).toMatchObject({
    featureGates: { Some: false },
    controllerManagerOptions: [{ name: 'leader-elect', value: 'false' }],
  });
  expect(components.find(({ name }) => name === 'worker-1')).toMatchObject({ version: '1.99.1' });
});

test('only operational settings of an etcd cluster are set, checked and exported', async ({
  unopened: designer,
}) => {
  const { canvas, inspector, problems, files } = designer;
  await designer.startFrom('external-5-5-3-zones');
  await canvas.select(canvas.shape('etcd-cluster', 'etcd-cluster'));
  await inspector.open('operations');
  await inspector.enter(inspector.number('etcd-cluster.certificateDays'), '90');
  await inspector.root
    .getByRole('switch', namedBy(propertyLabels('etcd-cluster', ['certificateRenewal'])))
    .click();
  await inspector.root.getByRole('button', namedBy('inspector:addOption')).click();
  await inspector.enter(inspector.text('fields.optionName'), '--listen-client-urls');
  await inspector.enter(inspector.text('fields.optionValue'), 'https://etcd.example.internal:2379');
  await expect(inspector.root).toContainText(reportedBy(listenDns));
  await designer.openPanel('problems');
  await expect(problems.of('etcd/listen-dns')).toHaveCount(1);
  await canvas.select(canvas.shape('etcd-cluster', 'etcd-cluster'));
  await inspector.open('operations');
  await inspector.enter(inspector.text('fields.optionValue'), 'https://0.0.0.0:2379');
  await designer.openPanel('problems');
  await expect(problems.of('etcd/listen-dns')).toHaveCount(0);
  const { etcdClusters } = await designer.topology();
  expect(etcdClusters[0]).toMatchObject({
    certificateDays: 90,
    certificateRenewal: true,
    options: [{ name: 'listen-client-urls', value: 'https://0.0.0.0:2379' }],
  });
  await designer.openPanel('files');
  const file = 'hosts/etcd-1/etc/etcd/etcd.env';
  await files.open(file);
  await expect(files.content(file)).toContainText('ETCD_LISTEN_CLIENT_URLS=https://0.0.0.0:2379');
});
