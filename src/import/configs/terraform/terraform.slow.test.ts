import { describe, expect, it } from 'vitest';
import { haproxyFile, importFiles } from '../../../testing/imports/imported.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { buildBundle } from '../../../bundle/bundle.ts';

const awsProject = (attached = 'length(aws_instance.master)'): string => `
variable "masters" { default = 1 }
locals { zones = ["eu-1a", "eu-1b", "eu-1c"] }
resource "aws_subnet" "own" {
  count             = 3
  availability_zone = local.zones[count.index]
}
resource "aws_instance" "master" {
  count      = var.masters
  subnet_id  = aws_subnet.own[count.index].id
  private_ip = "10.0.\${count.index}.11"
  tags = {
    Name = format("cp-%d", count.index + 1)
  }
}
resource "aws_instance" "worker" { count = 2 }
resource "aws_instance" "bastion" {}
resource "aws_lb" "front" { name = "api" }
resource "aws_lb_listener" "api" {
  load_balancer_arn = aws_lb.front.arn
  port              = 443
  default_action { target_group_arn = aws_lb_target_group.api.arn }
}
resource "aws_lb_target_group" "api" { port = 6443 }
resource "aws_lb_target_group_attachment" "api" {
  count            = ${attached}
  target_group_arn = aws_lb_target_group.api.arn
  target_id        = aws_instance.master[count.index].id
}
resource "aws_lb_listener" "web" {
  load_balancer_arn = aws_lb.front.arn
  port              = 80
}
`;
const three = { 'terraform.tfvars': 'masters = 3\n' };

describe('a load balancer in front of masters', () => {
  it('has its provider, its port, and the hosts in their zones', async () => {
    const design = await importFiles({ 'main.tf': awsProject(), ...three });
    expect(design).toMatchObject({
      masters: ['cp-1 10.0.0.11', 'cp-2 10.0.1.11', 'cp-3 10.0.2.11'],
      alarms: [],
    });
    expect(design.workers).toHaveLength(2);
    expect(design.topology.endpoints).toMatchObject([
      { kind: 'cloud-lb', provider: 'aws', name: 'api', port: 443 },
    ]);
    expect(design.topology.failureDomains.map(({ name }) => name)).toEqual([
      'eu-1a',
      'eu-1b',
      'eu-1c',
    ]);
    expect(design.notes).toMatch(/main.tf:8: .*roles are taken from the names[^]*bastion/);
  });

  it('is reported if it lacks a master', async () => {
    expect((await importFiles({ 'main.tf': awsProject('2'), ...three })).alarms).toContain(
      'lb/backends-incomplete',
    );
  });

  it('gives the masters by their addresses if no file creates them', async () => {
    const text = awsProject('3').replace(
      'aws_instance.master[count.index].id',
      '"10.0.0.1${count.index}"',
    );
    const design = await importFiles({ 'main.tf': text.replaceAll('"aws_instance"', '"other"') });
    expect(design.masters).toEqual([
      'master-1 10.0.0.10',
      'master-2 10.0.0.11',
      'master-3 10.0.0.12',
    ]);
  });

  it('shows which hosts are masters if their names do not', async () => {
    const design = await importFiles({
      'main.tf': `
resource "hcloud_server" "vm" {
  for_each = toset(["ada", "bob", "cy"])
  name     = each.key
}
resource "hcloud_load_balancer" "front" {}
resource "hcloud_load_balancer_service" "api" {
  load_balancer_id = hcloud_load_balancer.front.id
  listen_port      = 6443
}
resource "hcloud_load_balancer_target" "api" {
  for_each         = hcloud_server.vm
  load_balancer_id = hcloud_load_balancer.front.id
  server_id        = each.value.id
}`,
    });
    expect(design).toMatchObject({ masters: ['ada', 'bob', 'cy'], endpoints: ['cloud-lb'] });
  });
});

it('follows local modules, and reads an address before an unknown value', async () => {
  const design = await importFiles({
    'main.tf': `module "vm" {
  source   = "./modules/vm"
  for_each = { a = { role = "master", n = 11 }, b = { role = "worker", n = 21 } }
  name     = "\${each.value.role}-\${each.key}"
  address  = cidrhost("10.0.0.0/24", each.value.n)
}`,
    'modules/vm/main.tf': `variable "name" {}
resource "proxmox_vm_qemu" "node" {
  name      = var.name
  ipconfig0 = "ip=\${var.address}/24,gw=\${var.gateway}"
}`,
  });
  expect(design).toMatchObject({
    masters: ['master-a 10.0.0.11'],
    workers: ['worker-b 10.0.0.21'],
  });
});

it('adds no masters to those that a running load balancer lists', async () => {
  const planned = 'resource "aws_instance" "master" { count = 3 }';
  expect(
    (await importFiles({ 'main.tf': planned, 'haproxy.cfg': haproxyFile() })).masters,
  ).toHaveLength(3);
});

describe.each(['aws', 'gcp', 'azure', 'alibaba', 'tencent'] as const)('cloud/%s', (provider) => {
  it.each(['ip', 'instance'] as const)(
    'is imported again, with targets by %s',
    async (targetType) => {
      const design = topology()
        .zones(3)
        .stacked(3)
        .oneSegment()
        .cloudLoadBalancer(provider)
        .with(({ endpoints }) =>
          Object.assign(endpoints[0] ?? {}, { targetType, scheme: 'internal' }),
        )
        .build();
      const { files } = buildBundle(design, { language: 'en' });
      const text = files.find(({ path }) => path === `cloud/${provider}/main.tf`)?.content ?? '';
      const read = await importFiles({ 'main.tf': text });
      expect(read.masters.map((each) => each.split(' ')[0])).toEqual(
        design.hosts.map(({ name }) => name),
      );
      expect(read.topology.endpoints).toMatchObject([{ provider, port: 6443, scheme: 'internal' }]);
      expect(read.alarms).toEqual([]);
    },
  );
});

const loop = Array.from({ length: 6 }, (_, at) => `[for a${at} in range(99) : `).join('');

it.each([
  ['resource "aws_instance" "master" { count = var.masters }', 'how many hosts “master” has'],
  [
    'locals {\n a = local.b\n b = local.a\n}\nresource "aws_instance" "master" { count = local.a }',
    'how many hosts',
  ],
  ['resource "aws_instance" "master" { count = 99999999 }', 'how many hosts'],
  [`resource "aws_instance" "master" { name = ${loop}1]]]]]] }`, 'too large to compute'],
  ['resource "aws_s3_bucket" "logs" {}', 'create no host'],
  ['resource "aws_instance" "web" {\n count = = 3\n}', 'cannot read the Terraform syntax'],
])('refuses %j', async (text, reason) => {
  await expect(importFiles({ 'main.tf': text })).rejects.toThrow(reason);
});

describe('files with variables', () => {
  const project = {
    'infra/main.tf': `variable "zones" { default = ["a", "b", "c"] }
resource "aws_instance" "master" {
  count             = 3
  availability_zone = element(var.zones, count.index)
}
`,
  };
  const two = 'zones = ["a", "b"]\n';
  const zonesOf = ({ topology: { failureDomains } }: Awaited<ReturnType<typeof importFiles>>) =>
    failureDomains.map(({ name }) => name);

  it.each(['infra/prod.tfvars', 'infra/env/prod.tfvars', 'env/prod/terraform.tfvars'])(
    'replace the defaults from %s',
    async (file) => {
      const design = await importFiles({ ...project, [file]: two });
      expect(zonesOf(design)).toEqual(['a', 'b']);
      expect(design.notes).not.toContain('Skipped');
    },
  );

  it.each(['infra/terraform.tfvars.json', 'infra/env/prod.tfvars.json'])(
    'can be JSON: %s',
    async (file) => {
      const text = JSON.stringify({ tags: { team: 'x' }, zones: ['a', 'b'] }, null, 2);
      expect(zonesOf(await importFiles({ ...project, [file]: text }))).toEqual(['a', 'b']);
    },
  );

  it('count if they agree, or if Terraform loads them in order', async () => {
    const same = { 'infra/env/dev.tfvars': two, 'infra/env/prod.tfvars': two };
    const ordered = { 'infra/a.auto.tfvars': two, 'infra/terraform.tfvars': 'zones = ["x"]\n' };
    for (const files of [same, ordered])
      expect(zonesOf(await importFiles({ ...project, ...files }))).toEqual(['a', 'b']);
  });

  it('do not count if they are samples, or belong to another module', async () => {
    const other = {
      'other/main.tf': 'variable "zones" {}\n',
      'other/env/prod.tfvars': two,
      'infra/sample-inventory/cluster.tfvars': two,
    };
    expect(zonesOf(await importFiles({ ...project, ...other }))).toEqual(['a', 'b', 'c']);
  });

  it.each([
    ['infra/env/dev.tfvars', 'zones = ["x", "y", "z"]\n'],
    ['infra/env/dev.tfvars', 'size = 1\n'],
    ['infra/terraform.tfvars', 'zones = ["x", "y", "z"]\n'],
  ])('give no value, and say so, if %s has %j', async (file, text) => {
    const design = await importFiles({ ...project, 'infra/env/prod.tfvars': two, [file]: text });
    expect(zonesOf(design)).toEqual([]);
    expect(design.notes).toMatch(/“zones”.*only the .tfvars file/);
  });
});
