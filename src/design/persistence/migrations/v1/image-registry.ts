import {
  customImageRegistry,
  withoutKubeadmField,
  type KubeadmFields,
} from '../../../model/control-plane/kubeadm-fields.ts';
import { isRecord, type Fields } from '../../../model/utils/is-record.ts';

/**
 * Moves kubeadm's `imageRepository` from `cluster.kubeadm` to `cluster.imageRegistry`. If that is
 * another registry, both stay, and `naming/unknown-key` reports that the first has no effect.
 */
export function withImageRegistry(document: Fields): Fields {
  const { cluster } = document;
  if (!isRecord(cluster)) return document;
  const fields = cluster['kubeadm'] as KubeadmFields | undefined;
  const repository = fields?.['ClusterConfiguration']?.['imageRepository'];
  if (fields === undefined || typeof repository !== 'string') return document;
  const kubeadm = withoutKubeadmField(fields, ['ClusterConfiguration', 'imageRepository']);
  const moved = customImageRegistry(repository);
  const imageRegistry = cluster['imageRegistry'] ?? moved;
  if (moved !== undefined && moved !== imageRegistry) return document;
  const entries = Object.entries({ ...cluster, kubeadm, imageRegistry });
  return {
    ...document,
    cluster: Object.fromEntries(entries.filter(([, value]) => value !== undefined)),
  };
}
