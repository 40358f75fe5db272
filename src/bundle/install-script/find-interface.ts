import { placeholderInterface } from '../../design/model/provenance/placeholders.ts';
import { interfaceComments } from '../../design/site/found-interface.ts';
import { defineFunction, shellComments, sh } from '../../format/shell.ts';

/**
 * Returns a shell command that prints the name of the interface with `address`.
 * @param address already quoted for the shell
 */
export function interfaceLookupCommand(address: string): string {
  return `ip -o address show to ${address} | awk '{ print $2; exit }'`;
}

/**
 * Defines `fill_in_interface`, which detects the host's network interface and writes it into
 * temporary copies of the given files.
 */
export const interfaceFunction = defineFunction('fill_in_interface PATH...', [
  ...shellComments(
    'The design names no interface, so the VIP goes to the one with the address of this host.',
  ),
  'command -v ip >/dev/null || return 0',
  `interface=$(${interfaceLookupCommand('"$address"')})`,
  'case $interface in',
  '    "" | lo | *[!A-Za-z0-9_.-]*) die "the VIP cannot use the interface of $address: name one in the design" ;;',
  'esac',
  'say "the VIP uses the interface $interface"',
  'filled=$(mktemp -d)',
  'for path; do',
  '    mkdir -p "$filled${path%/*}"',
  `    sed -e "s/^\\( *interface\\) ${placeholderInterface}\\$/\\1 $interface/" -e "s/ dev ${placeholderInterface}/ dev $interface/" \\`,
  `        -e "/^ *iifname /s/${placeholderInterface}/$interface/" \\`,
  `        -e "/name: vip_interface\\$/{n;s/value: .*/value: '$interface'/;}" \\`,
  `        -e ${sh(`s/${interfaceComments.open}/${interfaceComments.found}/`)} ".$path" >"$filled$path"`,
  'done',
]);
