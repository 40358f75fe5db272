const splitWords = (text: string): readonly string[] => text.split(' ');

const awsHost = 'tags.Name private_ip availability_zone subnet_id instance_state host_id';
const awsBalancer =
  'name internal subnets subnet_mapping.subnet_id load_balancer_type enable_cross_zone_load_balancing';
const openStackMember = 'address protocol_port admin_state_up weight backup';

/**
 * The attributes that Quorate reads of each resource type, besides its IDs. Each was checked against
 * the provider's schema or manual. An import that uses another type needs a confirmation.
 */
const checked = new Map<string, readonly string[]>(
  Object.entries({
    aws_instance: awsHost,
    aws_spot_instance_request: awsHost,
    aws_subnet: 'availability_zone',
    aws_lb: awsBalancer,
    aws_lb_listener: 'load_balancer_arn port protocol default_action.target_group_arn',
    aws_lb_target_group: 'port target_type load_balancing_cross_zone_enabled',
    aws_lb_target_group_attachment: 'target_group_arn target_id port',

    azurerm_linux_virtual_machine:
      'name private_ip_address network_interface_ids zone dedicated_host_id',
    azurerm_virtual_machine: 'name network_interface_ids zones',
    azurerm_network_interface: 'ip_configuration.private_ip_address',
    azurerm_public_ip: 'zones',
    azurerm_lb: `name ${splitWords('name private_ip_address public_ip_address_id subnet_id zones')
      .map((each) => `frontend_ip_configuration.${each}`)
      .join(' ')}`,
    azurerm_lb_rule:
      'loadbalancer_id protocol frontend_port backend_port backend_address_pool_ids floating_ip_enabled enable_floating_ip',
    azurerm_lb_probe: '',
    azurerm_lb_backend_address_pool: 'loadbalancer_id',
    azurerm_lb_backend_address_pool_address: 'backend_address_pool_id ip_address',
    azurerm_network_interface_backend_address_pool_association:
      'backend_address_pool_id network_interface_id',

    google_compute_instance: 'name network_interface.network_ip zone current_status',
    google_compute_forwarding_rule:
      'name ip_address ip_protocol ports port_range load_balancing_scheme backend_service target',
    google_compute_region_backend_service: 'backend.group backend.failover',
    google_compute_instance_group: 'instances',

    hcloud_server: 'name network.ip ipv4_address location status',
    hcloud_server_network: 'server_id ip',
    hcloud_load_balancer: 'name location',
    hcloud_load_balancer_network: '',
    hcloud_load_balancer_service:
      'load_balancer_id protocol listen_port destination_port proxyprotocol',
    hcloud_load_balancer_target: 'load_balancer_id server_id ip label_selector',

    openstack_compute_instance_v2:
      'name network.fixed_ip_v4 availability_zone power_state hypervisor_hostname',
    openstack_lb_loadbalancer_v2: 'name vip_address availability_zone admin_state_up',
    openstack_lb_listener_v2:
      'loadbalancer_id default_pool_id protocol protocol_port admin_state_up',
    openstack_lb_pool_v2: 'loadbalancer_id listener_id protocol admin_state_up',
    openstack_lb_monitor_v2: '',
    openstack_lb_member_v2: `pool_id ${openStackMember}`,
    openstack_lb_members_v2: `pool_id ${openStackMember.replaceAll(/\w+/g, 'member.$&')}`,
  }).map(([type, paths]) => [type, splitWords(paths)]),
);

export const isCheckedType = (type: string): boolean => checked.has(type);

/** The attributes by which other resources refer to a resource. */
export const isId = (path: string): boolean => /^(?:id|arn|self_link|spot_instance_id)$/.test(path);

/** Maps whose keys the user chooses, so that a key such as `ip` can hold anything. */
const freeForm =
  /(?:^|\.)(?:\w*(?:tags|labels|metadata|annotations|properties)|tags_all|extra_config)\./;

/** Whether Quorate reads the attribute at `path`. All others are dropped when the file is parsed. */
export function isRead(type: string, path: string): boolean {
  return isId(path) || (checked.get(type)?.includes(path) ?? !freeForm.test(path));
}

/** The values that the verdict assumes, by the end of a path. Any other needs a confirmation. */
const assumed: readonly (readonly [path: RegExp, value: RegExp | undefined])[] = [
  [/^(?:instance_state|current_status|status|power_state)$/, /^(?:running|active)$/i],
  // Hosts that are pinned to a machine may share it.
  [/^(?:(?:dedicated_)?host_id|hypervisor_hostname|label_selector)$/, undefined],
  [/^load_balancer_type$/, /^network$/],
  [/^(?:ip_)?protocol$/, /^tcp$/i],
  [/^(?:backend_port|destination_port|member\.protocol_port)$/, /^6443$/],
  [/admin_state_up$/, /^true$/],
  [/(?:backup|failover|proxyprotocol|floating_ip(?:_enabled)?)$/, /^false$/],
  [/weight$/, /^[1-9]/],
];

/** Whether an attribute of a checked type has a value that the verdict does not consider. */
export function isUnusual(type: string, path: string, value: string): boolean {
  const isTargetPort = /_target_group|_member_/.test(type) && path.endsWith('port');
  const rule = assumed.find(([each]) => each.test(isTargetPort ? 'backend_port' : path));
  return checked.has(type) && rule !== undefined && rule[1]?.test(value) !== true;
}
