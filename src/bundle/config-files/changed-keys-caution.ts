import { localizedTexts, message } from '../../design/model/message.ts';
import type { BlockPart } from '../../report/blocks/block.ts';
import { inlineCode } from '../../report/blocks/inline.ts';
import { hasDistributionFiles } from '../distribution-configs/distributions.ts';
import { changedKeysNote } from '../distribution-configs/limits.ts';
import { rancherFolder } from '../distribution-configs/rancher.ts';
import type { BundleFile, ExportContext } from '../exporter.ts';

const texts = localizedTexts({
  keep: 'To keep a key, first put it into a file in {folder} on its hosts. The copy leaves that folder alone, and its values win. Tokens are the exception: write those of the running cluster into `private/token` and `private/agent-token`, or the next steps create new ones.',
});

/** What the copy would change in the imported `config.yaml` of k3s or RKE2, and how to avoid that. */
export function changedKeysCaution(
  { index: { topology } }: ExportContext,
  written: readonly BundleFile[],
): BlockPart {
  const { installer: id } = topology.cluster;
  if ((id !== 'k3s' && id !== 'rke2') || !hasDistributionFiles(id, written)) return false;
  const note = changedKeysNote(topology);
  const folder = inlineCode(`${rancherFolder(id)}/config.yaml.d/`);
  return note && [note, message(texts.keep, { folder })];
}
