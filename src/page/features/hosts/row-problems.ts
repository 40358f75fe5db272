import type { ExplainedDiagnostic } from '../../store/assessment.ts';
import type { OutlineNode } from './outline-tree.ts';

export interface RowProblems {
  readonly count: number;
  readonly worst: ExplainedDiagnostic['severity'];
}

/** Problems by the row of their elements, worst first. */
export function problemsByElement(
  diagnostics: readonly ExplainedDiagnostic[],
  rowOf: (id: string) => string = (id) => id,
): ReadonlyMap<string, readonly ExplainedDiagnostic[]> {
  const found = new Map<string, ExplainedDiagnostic[]>();
  for (const diagnostic of diagnostics) {
    for (const id of new Set(diagnostic.targets.map((target) => rowOf(target.id)))) {
      const list = found.get(id);
      if (list === undefined) found.set(id, [diagnostic]);
      else list.push(diagnostic);
    }
  }
  return found;
}

/** Problems to show on a row. A closed row includes those of its hidden children. */
export function rowProblems(
  found: ReadonlyMap<string, readonly ExplainedDiagnostic[]>,
  node: OutlineNode,
  open: boolean,
): RowProblems | undefined {
  const told = new Set<ExplainedDiagnostic>();
  const collect = (each: OutlineNode): void => {
    for (const diagnostic of found.get(each.id) ?? []) told.add(diagnostic);
    if (!open) each.children?.forEach(collect);
  };
  collect(node);
  const severities = (['error', 'warning', 'info'] as const).filter((severity) =>
    [...told].some((diagnostic) => diagnostic.severity === severity),
  );
  const [worst] = severities;
  return worst === undefined ? undefined : { count: told.size, worst };
}
