import type { CheckedDesign } from './checked.ts';

/** Returns a call of `quorate edit` with `change` for a checked design, to paste into any shell. */
export function editCommandFor({ file, source }: CheckedDesign, change: string): string {
  const path = source.path ?? file;
  // A name that shells quote differently stays a placeholder.
  const name = /^(?!-)[\p{L}\p{N}_./\\: -]+$/u.test(path) ? path : 'FILE';
  // `edit` cannot save into a host list, a zip or a template.
  const output = source.text === undefined ? ' -o design.topology.yaml' : '';
  return `quorate edit ${name.includes(' ') ? `"${name}"` : name} ${change}${output}`;
}
