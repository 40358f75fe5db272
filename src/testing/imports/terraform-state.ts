/** A resource of `terraform show -json`. */
export interface ShownResource {
  readonly mode: string;
  readonly type: string;
  readonly name: string;
  readonly index: number | undefined;
  readonly values: object;
}

/** @param block such as `aws_instance.master` */
export function shownResource(block: string, values: object, index?: number): ShownResource {
  const [type = '', name = 'api'] = block.split('.');
  return { mode: 'managed', type, name, index, values };
}

/** Three instances of a block. */
export const threeOf = (block: string, valuesOf: (index: number) => object): ShownResource[] =>
  [0, 1, 2].map((index) => shownResource(block, valuesOf(index), index));

/** The output of `terraform show -json` for a state. */
export const shownState = (...resources: readonly ShownResource[]): string =>
  JSON.stringify({
    format_version: '1.0',
    terraform_version: '1.11.4',
    values: { root_module: { resources } },
  });

/** Three masters in AWS behind a network load balancer, each in the subnet of its zone. */
export function awsResources({
  zones = ['a', 'b', 'c'],
  balancerZones = zones,
  host = {},
}: {
  readonly zones?: readonly string[];
  readonly balancerZones?: readonly string[];
  readonly host?: object;
} = {}): ShownResource[] {
  return [
    ...[...new Set([...zones, ...balancerZones])].map((zone, index) =>
      shownResource('aws_subnet', { id: `subnet-${zone}`, availability_zone: zone }, index),
    ),
    ...threeOf('aws_instance.master', (n) => ({
      id: `i-${n}`,
      subnet_id: `subnet-${zones[n % zones.length]}`,
      private_ip: `10.0.${n % zones.length}.1${n}`,
      instance_state: 'running',
      ...host,
      tags: { Name: `master-${n + 1}`, ...host },
    })),
    shownResource('aws_lb', {
      arn: 'arn:lb',
      name: 'api',
      internal: true,
      load_balancer_type: 'network',
      zone_id: 'ZDNS',
      subnets: balancerZones.map((zone) => `subnet-${zone}`),
    }),
    shownResource('aws_lb_target_group', { arn: 'arn:group', port: 6443, target_type: 'ip' }),
    shownResource('aws_lb_listener', {
      load_balancer_arn: 'arn:lb',
      port: 6443,
      protocol: 'TCP',
      default_action: [{ target_group_arn: 'arn:group' }],
    }),
    ...threeOf('aws_lb_target_group_attachment', (n) => ({
      target_group_arn: 'arn:group',
      target_id: `10.0.${n % zones.length}.1${n}`,
    })),
  ];
}
