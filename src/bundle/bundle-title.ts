import { isTemplateName } from '../design/model/templates/registry.ts';
import type { Topology } from '../design/model/topology.ts';

/** The heading of a README. Not a template's name, because “Stacked” may no longer be true. */
export function bundleTitle({ name }: Topology['metadata']): string {
  return name === '' || isTemplateName(name) ? 'Kubernetes' : name;
}
