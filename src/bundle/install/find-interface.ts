import { exampleInterface } from '../../design/model/examples.ts';
import { interfaceComments } from '../../design/site/found-interface.ts';
import { shellComments, sh } from '../../format/shell.ts';

/**
 * Prints the name of the interface that has an address.
 * @param address a quoted word
 */
export function printInterfaceWith(address: string): string {
  return `ip -o address show to ${address} | awk '{ print $2; exit }'`;
}

/** Lines of install.sh that make copies of these files with the interface of the host. */
export function fillInInterface(paths: readonly string[]): string[] {
  const example = exampleInterface;
  return [
    ...shellComments(
      'The design names no interface, so the VIP goes to the one with the address of this host.',
    ),
    'if command -v ip >/dev/null; then',
    `    interface=$(${printInterfaceWith('"$address"')})`,
    '    case $interface in',
    '        "" | lo | *[!A-Za-z0-9_.-]*) die "the VIP cannot use the interface of $address: name one in the design" ;;',
    '    esac',
    '    say "the VIP uses the interface $interface"',
    '    filled=$(mktemp -d)',
    '    fill() {',
    '        mkdir -p "$filled${1%/*}"',
    `        sed -e "s/^\\( *interface\\) ${example}\\$/\\1 $interface/" -e "s/ dev ${example}/ dev $interface/" \\`,
    `            -e "/name: vip_interface\\$/{n;s/value: .*/value: '$interface'/;}" \\`,
    `            -e ${sh(`s/${interfaceComments.open}/${interfaceComments.found}/`)} ".$1" >"$filled$1"`,
    '    }',
    ...paths.map((path) => `    fill ${sh(path)}`),
    'fi',
  ];
}
