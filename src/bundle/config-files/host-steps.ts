/** The steps that are the same for all installers: copy the files, and start the load balancers. */
import { exampleInterface } from '../../design/model/examples.ts';
import { localizedTexts, message } from '../../design/model/message.ts';
import { hasPlaceholderInterface, interfaceComments } from '../../design/site/found-interface.ts';
import type { SiteHost } from '../../design/site/site.ts';
import { command, sh } from '../../format/shell.ts';
import { inlineCode } from '../../report/blocks/inline.ts';
import type { ReadmeStep } from '../distribution-configs/distribution.ts';
import type { BundleFile, ExportContext } from '../exporter.ts';
import { hostFilesByPath } from '../files.ts';
import { vrrpNamesWithPassword } from '../install-script/install.ts';
import { keepalivedConfPath } from '../load-balancer/keepalived.ts';
import { loadBalancerSysctl } from '../load-balancer/listening.ts';
import { sshAsRoot, stepOnComputer, stepsOnHosts } from './placed-steps.ts';

const texts = localizedTexts({
  send: 'Copy the files to their hosts, with their modes. This needs `tar` there, and replaces existing files, so use it only on new hosts.',
  interface:
    'The design names no network interface for the VIP, so use the one with the host’s address.',
  password:
    'In `keepalived.conf`, give {names} an `authentication` block with `auth_type PASS` and `auth_pass`. Use the same 1 to 8 letters or digits on every host, and make the file readable only by root.',
  balancers: 'Start the load balancer.',
});

export function copyFilesSteps(
  { site }: ExportContext,
  written: readonly BundleFile[],
): ReadmeStep[] {
  const hosts = site.hosts.filter((at) => hostFilesByPath(at, written).size > 0);
  if (hosts.length === 0) return [];
  const unpack = 'tar -C / -xf - --no-same-owner --no-overwrite-dir';
  const ssh = sshAsRoot(site.access, { code: '"$2"' }, unpack);
  return [
    stepOnComputer(
      texts.send,
      `send() { (cd "$1" && tar -cf - */) |\n  ${ssh}; }`,
      ...hosts.map(({ folder, address, name }) => command('send', folder, address ?? name)),
    ),
    ...fillInterfaceSteps(hosts, written),
  ];
}

function fillInterfaceSteps(all: readonly SiteHost[], written: readonly BundleFile[]) {
  const openPaths = (at: SiteHost): string[] =>
    [...hostFilesByPath(at, written)].flatMap(([path, { content }]) =>
      hasPlaceholderInterface(content) ? sh(path) : [],
    );
  const hosts = all.filter((at) => openPaths(at).length > 0);
  const addresses = hosts.map(({ address = '' }) => sh(address)).join(' ');
  return stepsOnHosts(hosts, texts.interface, (at) => [
    `dev=$(for ip in ${addresses}; do ip -o address show to "$ip"; done | awk '{ print $2; exit }')`,
    `sed -i -E -e "s/(interface|dev|value:) ${exampleInterface}\\b/\\1 \${dev:?}/" \\\n` +
      `  -e ${sh(`/${interfaceComments.open}/d`)} ${openPaths(at).join(' ')}`,
  ]);
}

/** The services of a load balancer's host that have a config, in the order of their start. */
export function balancerServicesOn(at: SiteHost, written: readonly BundleFile[]): string[] {
  const paths = hostFilesByPath(at, written);
  return ['/etc/haproxy/haproxy.cfg', '/etc/nginx/nginx.conf', keepalivedConfPath]
    .filter((path) => paths.has(path))
    .flatMap((path) => path.split('/')[2] ?? []);
}

export function startBalancersSteps(
  context: ExportContext,
  written: readonly BundleFile[],
): ReadmeStep[] {
  // The highest priority starts first, because without preemption the first host keeps the VIP.
  const hosts = context.site.loadBalancers
    .filter((at) => balancerServicesOn(at, written).length > 0)
    .toSorted((a, b) => (b.loadBalancer?.priority ?? 0) - (a.loadBalancer?.priority ?? 0));
  const guardedOn = (at: SiteHost) => vrrpNamesWithPassword(context, hostFilesByPath(at, written));
  return [
    ...stepsOnHosts(
      hosts.filter((at) => guardedOn(at).length > 0),
      message(texts.password, {
        names: [...new Set(hosts.flatMap(guardedOn))].map(inlineCode),
      }),
    ),
    ...stepsOnHosts(hosts, texts.balancers, (at) => [
      hostFilesByPath(at, written).has(loadBalancerSysctl) && `sysctl -p ${loadBalancerSysctl}`,
      'systemctl daemon-reload',
      ...['enable', 'restart'].map((verb) =>
        command('systemctl', verb, ...balancerServicesOn(at, written)),
      ),
    ]),
  ];
}
