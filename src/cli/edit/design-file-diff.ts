import { publishableDesign } from '../../design/model/secrets/publishable-design.ts';
import type { Topology } from '../../design/model/topology.ts';
import { rewriteDesignFile } from '../../design/persistence/rewrite-document.ts';
import { designJsonText } from '../../design/persistence/design-file-data.ts';
import { unifiedDiff } from '../check/unified-diff.ts';

interface DesignFile {
  readonly topology: Topology;
  readonly text: string;
}

/** What `--dry-run` prints for a design file. Secrets are masked, because logs are kept and shared. */
export function designFileDiff(
  file: string,
  before: DesignFile | undefined,
  after: DesignFile,
): string {
  const masked = ({ topology, text }: DesignFile): string => {
    const shown = publishableDesign(topology);
    if (shown === topology) return text;
    const rewritten = rewriteDesignFile(file, text, topology, shown);
    return typeof rewritten === 'string' ? rewritten : designJsonText(shown);
  };
  return unifiedDiff(file, before ? masked(before) : '', masked(after));
}
