/**
 * Writes out the loops that `looped` makes of one command on several hosts, so that a test sees
 * each host's command.
 */
export function unrolled(lines: readonly string[]): readonly string[] {
  return lines.flatMap((line) => {
    const [, hosts, each = '', joint = ''] =
      /^\(for host in ([^;]+); do (ssh (?:-[pJ] \S+ )*"\$host" .*) \|\| exit; done\)( &&)?$/s.exec(
        line,
      ) ?? [];
    if (hosts === undefined) return line;
    return hosts
      .split(' ')
      .map(
        (host, at, all) => each.replace('"$host"', host) + (at < all.length - 1 ? ' &&' : joint),
      );
  });
}
