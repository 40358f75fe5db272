import { describe, expect, it } from 'vitest';
import { buildBundle } from '../../../bundle/bundle.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { renderMessage } from '../../../design/model/message.ts';
import { haproxyFile, importFiles, summarizeImport } from '../../../testing/imports/imported.ts';
import {
  awsResources,
  shownResource,
  shownState,
  threeOf,
  type ShownResource,
} from '../../../testing/imports/terraform-state.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { judge } from '../../../verdict/judge/judge.ts';
import { configTextsOrEmpty } from '../../open/config-texts.ts';
import { importClusters, importConfigs } from '../read-configs.ts';

const read = (...all: ShownResource[]) => importFiles({ 'cluster.json': shownState(...all) });
const zonesOf = ({ topology: { failureDomains } }: Awaited<ReturnType<typeof read>>): string[] =>
  failureDomains.map(({ name }) => name);
const changed = (type: string, values: object, all = awsResources()): ShownResource[] =>
  all.map((each) =>
    each.type === type ? { ...each, values: { ...each.values, ...values } } : each,
  );
const stateFile = (all: readonly ShownResource[]): string =>
  JSON.stringify({
    version: 4,
    terraform_version: '1.11.4',
    resources: all.map(({ values, index, ...rest }) => ({
      ...rest,
      instances: [{ index_key: index, attributes: values }],
    })),
  });
const source = 'resource "aws_instance" "master" {\n  count = 3\n}\n';
const twoZones = awsResources({ zones: ['eu-west-1a', 'eu-west-1b'] });

describe('a state', () => {
  it.each<Record<string, string>>([
    { 'cluster.json': shownState(...twoZones) },
    { 'terraform.tfstate': stateFile(twoZones) },
    {
      'main.tf': source,
      'example.tfvars': 'zones = ["x", "y", "z"]\n',
      'cluster.json': shownState(...twoZones),
      'terraform.tfstate': stateFile(twoZones),
      'terraform.tfstate.backup': stateFile(awsResources()),
    },
  ])('gives hosts, zones and the load balancer (%#)', async (files) => {
    const design = await importFiles(files);
    expect(design).toMatchObject({
      masters: ['master-1 10.0.0.10', 'master-2 10.0.1.11', 'master-3 10.0.0.12'],
      leftOut: [],
      topology: { endpoints: [{ provider: 'aws', name: 'api', port: 6443, scheme: 'internal' }] },
    });
    expect(zonesOf(design)).toEqual(['eu-west-1a', 'eu-west-1b']);
    expect(renderMessage(judge(indexTopology(design.topology)).sentence, 'en')).toMatch(
      /^Fails if eu-west-1a is lost/,
    );
  });

  it('is a cluster of its own next to that of another workspace', async () => {
    const text = stateFile(twoZones);
    const clusters = await importClusters([
      { file: 'prod/terraform.tfstate', text },
      { file: 'test/terraform.tfstate', text: text.replaceAll('10.0.', '10.1.') },
    ]);
    expect(clusters.map((each) => summarizeImport(each).masters.length)).toEqual([3, 3]);
  });

  it('has the listener’s port, and the target group’s setting for other zones', async () => {
    const all = changed('aws_lb', { enable_cross_zone_load_balancing: true });
    const group = changed(
      'aws_lb_target_group',
      { load_balancing_cross_zone_enabled: 'false' },
      all,
    );
    const design = await read(...changed('aws_lb_listener', { port: 443 }, group));
    expect(design.topology.endpoints).toMatchObject([{ port: 443, crossZone: false }]);
  });

  it('reports a master that is not a target', async () => {
    const { alarms } = await read(...awsResources().slice(0, -1));
    expect(alarms).toContain('lb/backends-incomplete');
  });

  it('gives the targets as masters if it has only the load balancer', async () => {
    const { masters } = await read(...awsResources().filter(({ type }) => type !== 'aws_instance'));
    expect(masters).toEqual(['master-1 10.0.0.10', 'master-2 10.0.1.11', 'master-3 10.0.2.12']);
  });

  it('adds no masters to those that a running load balancer lists', async () => {
    const state = shownState(...threeOf('aws_instance.master', () => ({})));
    const { masters } = await importFiles({ 'a.json': state, 'haproxy.cfg': haproxyFile() });
    expect(masters).toHaveLength(3);
  });

  it.each([
    [
      'unjudged aws_instance.master.instance_state',
      changed('aws_instance', { instance_state: 'stopped' }),
    ],
    ['unjudged aws_instance.master.host_id', changed('aws_instance', { host_id: 'h-1' })],
    ['unjudged aws_lb_listener.api.protocol', changed('aws_lb_listener', { protocol: 'TLS' })],
    ['unjudged aws_lb_target_group.api.port', changed('aws_lb_target_group', { port: 443 })],
    [
      'unjudged aws_lb_target_group.old',
      [...awsResources(), shownResource('aws_lb_target_group.old', { port: 6443 })],
    ],
    ['balancer-targets api', awsResources().slice(0, -3)],
    ['resource-type alicloud_instance', threeOf('alicloud_instance.master', () => ({}))],
  ])('is not confirmed with %s', async (point, all) => {
    expect((await read(...all)).leftOut).toEqual([point]);
  });

  it('is not confirmed if its masters may belong to two clusters', async () => {
    const { leftOut } = await read(
      ...['prod', 'test'].flatMap((each) =>
        threeOf('aws_instance.vm', (n) => ({ tags: { Name: `${each}-master-${n}` } })),
      ),
    );
    expect(leftOut).toEqual(['guessed-cluster prod-master-0', 'guessed-cluster test-master-0']);
  });
});

it('does not confirm a plan, whose targets are unknown', async () => {
  const resources = twoZones.map((each) => ({
    ...each,
    address: `${each.type}.${each.name}`,
    values: { ...each.values, target_id: undefined },
  }));
  const address = 'aws_lb_target_group_attachment.api';
  const references = ['aws_instance.master', 'count.index'];
  const design = await importFiles({
    'cluster.json': JSON.stringify({
      format_version: '1.2',
      variables: { token: { value: 'CANARY' } },
      planned_values: { root_module: { resources } },
      resource_changes: [{ address, change: { after_unknown: { target_id: true } } }],
      configuration: {
        root_module: { resources: [{ address, expressions: { target_id: { references } } }] },
      },
    }),
  });
  expect(design.leftOut).toEqual(['balancer-targets api']);
  expect(zonesOf(design)).toEqual(['eu-west-1a', 'eu-west-1b']);
});

it.each<[string, ShownResource[], object]>([
  [
    'Azure',
    [
      ...threeOf('azurerm_network_interface', (n) => ({
        id: `nic-${n}`,
        ip_configuration: [{ private_ip_address: `10.0.0.1${n}` }],
      })),
      ...threeOf('azurerm_linux_virtual_machine', (n) => ({
        name: `cp-${n}`,
        location: 'westeurope',
        zone: 'aab'[n],
        network_interface_ids: [`nic-${n}`],
      })),
      shownResource('azurerm_lb', {
        id: 'lb',
        frontend_ip_configuration: [
          { name: 'api', subnet_id: 's', private_ip_address: '10.0.0.5', zones: ['a'] },
        ],
      }),
      shownResource('azurerm_lb_probe', { loadbalancer_id: 'lb', port: 6443 }),
      shownResource('azurerm_lb_backend_address_pool', { id: 'pool', loadbalancer_id: 'lb' }),
      shownResource('azurerm_lb_rule', {
        loadbalancer_id: 'lb',
        frontend_port: 443,
        backend_port: 6443,
        backend_address_pool_ids: ['pool'],
      }),
      ...threeOf('azurerm_network_interface_backend_address_pool_association', (n) => ({
        backend_address_pool_id: 'pool',
        network_interface_id: `nic-${n}`,
      })),
    ],
    { provider: 'azure', address: '10.0.0.5', port: 443, scheme: 'internal', zones: ['zone-1'] },
  ],
  [
    'Google Cloud',
    [
      ...threeOf('google_compute_instance', (n) => ({
        self_link: `vm/${n}`,
        name: `cp-${n}`,
        zone: 'aab'[n],
        network_interface: [
          { network_ip: `10.0.0.1${n}`, access_config: [{ nat_ip: '192.0.2.1' }] },
        ],
      })),
      shownResource('google_compute_instance_group', {
        self_link: 'g',
        instances: ['vm/0', 'vm/1', 'vm/2'],
      }),
      shownResource('google_compute_region_backend_service', {
        self_link: 's',
        backend: [{ group: 'g' }],
      }),
      shownResource('google_compute_forwarding_rule', {
        ip_address: '10.0.0.5',
        port_range: '6443-6443',
        load_balancing_scheme: 'EXTERNAL',
        backend_service: 's',
      }),
    ],
    { provider: 'gcp', address: '10.0.0.5', port: 6443, scheme: 'internet-facing', zones: [] },
  ],
  [
    'Hetzner Cloud',
    [
      ...threeOf('hcloud_server', (n) => ({
        id: `70${n}`,
        name: `cp-${n}`,
        location: 'aab'[n],
        ipv4_address: `192.0.2.${n}`,
      })),
      ...threeOf('hcloud_server_network', (n) => ({ server_id: 700 + n, ip: `10.0.0.1${n}` })),
      shownResource('hcloud_load_balancer', { id: '9', location: 'b', load_balancer_type: 'lb11' }),
      shownResource('hcloud_load_balancer_service.web', { load_balancer_id: '9', listen_port: 80 }),
      shownResource('hcloud_load_balancer_service', { load_balancer_id: '9', listen_port: 6443 }),
      ...threeOf('hcloud_load_balancer_target', (n) => ({
        load_balancer_id: 9,
        server_id: 700 + n,
      })),
    ],
    { provider: 'other', port: 6443, zones: ['zone-2'] },
  ],
  [
    'OpenStack',
    [
      ...threeOf('openstack_compute_instance_v2', (n) => ({
        name: `cp-${n}`,
        availability_zone: 'aab'[n],
        network: [{ name: 'inner', fixed_ip_v4: `10.0.0.1${n}` }],
      })),
      shownResource('openstack_lb_loadbalancer_v2', { id: 'lb', vip_address: '10.0.0.5' }),
      shownResource('openstack_lb_listener_v2', {
        id: 'in',
        loadbalancer_id: 'lb',
        protocol_port: 443,
      }),
      shownResource('openstack_lb_pool_v2', { id: 'pool', listener_id: 'in' }),
      shownResource('openstack_lb_members_v2', {
        pool_id: 'pool',
        member: [0, 1, 2].map((n) => ({ address: `10.0.0.1${n}`, protocol_port: 6443, weight: 1 })),
      }),
    ],
    { provider: 'other', address: '10.0.0.5', port: 443 },
  ],
])('reads a state of %s', async (_, all, balancer) => {
  const design = await read(...all);
  expect(design).toMatchObject({
    masters: ['cp-0 10.0.0.10', 'cp-1 10.0.0.11', 'cp-2 10.0.0.12'],
    leftOut: [],
    topology: { endpoints: [balancer] },
  });
  expect(design.topology.links).toHaveLength(3);
  expect(zonesOf(design)).toEqual(['a', 'b']);
});

describe('secrets', () => {
  const script = `cat <<EOF\n${haproxyFile({ servers: ['master-9 10.99.0.9:6443'] })}EOF
kubeadm join 10.99.0.7:6443 --token \${CANARY} {% if x %} vip: 10.0.0.99/8`;
  const host = { user_data: script, metadata: { ip: '10.99.0.8' }, password: 'CANARY' };
  const state = shownState(
    ...awsResources({ host }),
    shownResource('libvirt_domain.worker', host),
    shownResource('random_password.master', { id: 'CANARY', name: 'CANARY', result: 'CANARY' }),
  );
  const inventory = '[masters]\nmaster-1 ansible_host=10.0.0.10\n';
  const playbook = '- hosts: masters\n  tasks:\n    - command: kubeadm init\n';

  it.each<Record<string, string>>([
    { 'cluster.json': state },
    { 'cluster.json': state, 'terraform.tfvars': 'vip = "10.99.0.1"\n' },
    { 'cluster.json': state, inventory },
    { 'cluster.json': state, inventory, 'site.yml': playbook },
    { 'cluster.json': state.slice(0, -9), inventory },
    { 'cluster.json': `[command] terraform show -json\n${state}`, inventory },
    { 'terraform.tfstate.backup': state, inventory },
    { 'shown.txt': `${source}${script}`, inventory },
  ])('reach neither the design nor a note (%#)', async (files) => {
    const given = Object.entries(files).map(([file, text]) => ({ file, text }));
    const candidates = await importClusters(given);
    expect(candidates[0].result.ok).toBe(true);
    expect(JSON.stringify(candidates)).not.toMatch(/CANARY|10\.99\.|0\.99|master-9|ZDNS/i);
  });

  it('include a value that Terraform marks as sensitive', async () => {
    const all = threeOf('aws_instance.master', (n) => ({ tags: { Name: `CANARY-${n}` } }));
    const design = await read(
      ...all.map((each) => ({ ...each, sensitive_values: { tags: true } })),
    );
    expect(JSON.stringify(design)).not.toContain('CANARY');
  });
});

it.each<Record<string, string>>([
  { 'main.tf': source },
  { pasted: source },
  { 'main.tf': source, '.auto.tfvars': 'zones = ["a", "b"]\n' },
  { 'main.tf': source, 'zones_override.tf': 'variable "zones" { default = ["a", "b"] }\n' },
  { 'main.tf': source, 'override.tf': source },
  { 'main.tf': source, 'example.tfvars': 'zones = []\n' },
  { 'main.tf': source, 'tests/terraform.tfvars': 'zones = []\n' },
  { 'main.tf': source, 'a.auto.tfvars': 'zones = []\n', 'b.auto.tfvars.json': '{"zones":[]}' },
  { 'main.tf': source, 'haproxy.cfg': 'frontend web\n  bind *:80\n' },
  { 'cluster.json': shownState(...twoZones).slice(0, 400) },
  { 'cluster.json': '{"format_version":"1.0"}' },
  { 'cluster.json': shownState(...twoZones).replace('{', '{"errored":true,') },
  { 'state.json': '{"serial":1,"lineage":"x","encrypted_data":"AAAA"}' },
])('is refused with the command to run (%#)', async (files) => {
  await expect(importFiles(files)).rejects.toThrow('terraform show -json');
});

describe('a folder', () => {
  it('with Terraform files imports its other configs, and is not confirmed', async () => {
    const design = await importFiles({ 'main.tf': source, 'haproxy.cfg': haproxyFile() });
    expect(design.masters).toHaveLength(3);
    expect(design.leftOut).toEqual(['terraform main.tf:1']);
  });

  it('that Quorate exported for a cloud is imported', async () => {
    const design = topology().zones(3).stacked(3).oneSegment().cloudLoadBalancer('aws').build();
    const { files } = buildBundle(design, { language: 'en' });
    const given = files.map(({ path, content }) => ({
      file: path,
      text: content,
      isInFolder: true,
    }));
    expect(given.map(({ file }) => file)).toContain('cloud/aws/main.tf');
    expect(summarizeImport(await importConfigs(given)).masters).toHaveLength(3);
  });

  it.each(['terraform.tfstate', 'cluster.json'])('names a large %s', async (file) => {
    const bytes = new TextEncoder().encode(shownState(...twoZones));
    const large = await configTextsOrEmpty(file, 3_000_000, async () => bytes);
    const beside = (name: string, text: string) =>
      importConfigs([...large, { file: name, text }]).then(summarizeImport);
    expect((await beside('haproxy.cfg', haproxyFile())).leftOut).toEqual([`large-state ${file}:1`]);
    await expect(beside('main.tf', source)).rejects.toThrow('on its own');
    expect((await importConfigs([...large, { file: 'main.tf', text: source }])).title).toBe(file);
  });
});
