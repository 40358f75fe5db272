import type { VirtualAddressFact } from '../facts.ts';
import { Forms } from '../load-balancer/known-forms.ts';
import { shortName } from '../text/address-port.ts';
import type { FileNotes } from '../text/notes.ts';
import { hasPlaceholder } from '../text/placeholder.ts';
import type { PodContainer } from './pod-containers.ts';

const loopback = String.raw`(127\.0\.0\.1|localhost|\[?::1\]?)`;

/**
 * The variables of kube-vip that Quorate judges or knows to be harmless, with their values. kube-vip
 * exits if it cannot parse one. Source: pkg/kubevip/config_environment.go.
 */
const forms = new Forms(String.raw`(vip_)?address (IPV4|IPV6|DNS)
  (vip_(arp|leaderelection|startleader)|cp_(enable|detect)|bgp_(enable|multihop)) BOOLEAN
  (svc_(enable|election)|lb_(enable|class_only|class_legacy_handling)) BOOLEAN
  (egress_(withnftables|clean|enableinternalsnat)|enable_(service_security|node_labeling|endpoints|endpointslices|upnp)) BOOLEAN
  (vip_interface|vip_servicesinterface|bgp_(routerinterface|sourceif)) (DEVICE|lo)
  vip_(cidr|subnet) (FEW|3[12]|64|128)(, ?(64|128))?
  vip_(leaseduration|renewdeadline|retryperiod) ([1-9]\d?|1[01]\d|120)
  vip_loglevel -?\d
  (vip_leasename|svc_leasename|(cp|svc)_namespace) [a-z\d]([a-z\d.-]*[a-z\d])?
  (vip_nodename|lb_class_name|egress_(pod|service)cidr|bgp_peerpass) .+
  (port|lb_port|KUBERNETES_SERVICE_PORT) PORT
  lb_fwdmethod (local|masquerade)
  (dns|dhcp)_mode (first|ipv4|ipv6|dual)
  prometheus_server (0\.0\.0\.0|${loopback})?:(?!6443|2379|2380|102)PORT
  kubernetes_addr (https://)?${loopback}:PORT
  KUBERNETES_SERVICE_HOST ${loopback}
  k8s_config_file /etc/(kubernetes/admin\.conf|rancher/(k3s/k3s|rke2/rke2)\.yaml)
  bgp_(as|peeras|hold_time|keepalive_interval) ([1-3]?\d{1,9}|4[01]\d{8}|42[0-8]\d{7})
  bgp_(routerid|peeraddress|sourceip) IP
  bgp_peers (IP:\d{1,10}(:[^:,]*(:(BOOLEAN)?)?)?(,(?!$)|$))+`);

/** What the pod needs to run, and to put an address on an interface of its host. */
const needs = {
  'args: [manager]': /(?:^|\n)[^#\n]*\bmanager\b/,
  hostNetwork: /(?:^|\n)[^#\n]*\bhostNetwork"?: *true/,
  NET_ADMIN: /(?:^|\n)[^#\n]*(?:NET_ADMIN|\bprivileged"?: *true)/,
};

/** The lease duration, renew deadline and retry period that older and newer versions default to. */
const defaultTimes = [
  [5, 3, 1],
  [15, 10, 2],
];

export function isOn({ variables }: PodContainer, name: string): boolean {
  return !/^(?:false|f|0)$/i.test(variables.get(name)?.text() ?? '0');
}

/**
 * Marks the settings with which kube-vip may not hold the VIP.
 * @param fact what was read from the container
 * @returns the settings that must be the same on all hosts
 */
export function markDoubtfulKubeVipSettings(
  container: PodContainer,
  text: string,
  { at, isRouted, machine, settings }: VirtualAddressFact,
  notes: FileNotes,
): NonNullable<VirtualAddressFact['mustMatch']> {
  const { variables, words } = container;
  const valueOf = (name: string) => variables.get(name)?.text();
  const lineOf = (name: string): number => variables.get(name)?.line ?? at.line;
  const port = valueOf('port') ?? '6443';
  const fits: Readonly<Record<string, (value: string) => boolean>> = {
    bgp_enable: () => isRouted === true || !isOn(container, 'bgp_enable'),
    vip_interface: (value) => isRouted === true || value !== 'lo',
    vip_subnet: (value) => settings.address!.includes(':') || Number.parseInt(value) <= 32,
    // Hosts with one name all take themselves for the leader.
    vip_nodename: (value) => shortName(value) === shortName(machine?.names[0] ?? ''),
    kubernetes_addr: (value) => value.endsWith(`:${port}`),
    KUBERNETES_SERVICE_PORT: (value) => value === port,
  };
  for (const [name, variable] of variables) {
    const value = variable.text();
    if (value === undefined) continue;
    if (!forms.hasKeyword(name)) {
      if (isOn(container, name)) notes.leaveOut(variable.line, 'setting', name);
    } else if (hasPlaceholder(value)) continue;
    // Kubernetes rejects a number or boolean without quotes.
    else if (typeof variable.data() !== 'string') notes.leaveOut(variable.line, 'unquoted', name);
    else if (!forms.has([name, value]) || fits[name]?.(value) === false)
      notes.leaveOut(variable.line, 'unknown-line', name);
  }
  const flag = words.find((word) => !/^(?:\/?kube-vip|manager)$/.test(word.text));
  if (flag) notes.leaveOut(flag.line, 'unknown-line', 'args');
  if (!isRouted && !isOn(container, 'vip_arp'))
    notes.leaveOut(lineOf('vip_arp'), 'missing-setting', 'vip_arp: "true"');
  for (const [name, pattern] of Object.entries(needs))
    if (!pattern.test(text)) notes.leaveOut(at.line, 'missing-setting', name);
  const times = ['vip_leaseduration', 'vip_renewdeadline', 'vip_retryperiod'];
  const isFatal = defaultTimes.some((usual) => {
    const [lease = 0, renew = 0, retry = 0] = times.map((name, n) =>
      Number(valueOf(name) ?? usual[n]),
    );
    return lease <= renew || renew <= 1.2 * retry;
  });
  if (isFatal) notes.leaveOut(lineOf(times[1]!), 'lease-times', times[1]);
  const shared = (name: string, usual: string) =>
    [
      hasPlaceholder(valueOf(name) ?? '') ? undefined : (valueOf(name) ?? usual),
      lineOf(name),
    ] as const;
  return {
    vip_arp: [isRouted === true, lineOf('vip_arp')],
    vip_leasename: shared('vip_leasename', 'plndr-cp-lock'),
    cp_namespace: shared('cp_namespace', 'kube-system'),
  };
}
