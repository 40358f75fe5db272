import type { FileLine } from '../facts.ts';
import type { Evidence } from './evidence.ts';

const folderOf = ({ file }: FileLine): string => file.slice(0, file.lastIndexOf('/') + 1);

/**
 * Lists the masters whose static pods were imported without one that other masters have. Either the
 * user did not bring the file, or the program does not run there.
 * @param places where the files configure the program
 */
export function listLackingPods(
  evidence: Evidence,
  program: string,
  places: readonly FileLine[],
): void {
  const servers = new Map(
    evidence.clusters.flatMap(({ at }) =>
      at.file.endsWith('/manifests/kube-apiserver.yaml') ? [[folderOf(at), at] as const] : [],
    ),
  );
  const having = new Set(
    places.filter(({ file }) => !file.endsWith('/kube-apiserver.yaml')).map(folderOf),
  );
  const lacking = [...servers].filter(([folder]) => !having.has(folder));
  if (lacking.length === servers.size) return;
  for (const [, at] of lacking) evidence.leaveOut(at, 'pod', program);
}
