import {
  customImageRegistry,
  withoutKubeadmField,
  type KubeadmFields,
} from '../../model/control-plane/kubeadm-fields.ts';
import { isRecord, type Fields } from '../../model/utils/is-record.ts';

/** Moves kubeadm's `imageRepository` from `cluster.kubeadm` to `cluster.imageRegistry`, unless that is set. */
export function withImageRegistry(document: Fields): Fields {
  const { cluster } = document;
  if (!isRecord(cluster)) return document;
  const fields = cluster['kubeadm'] as KubeadmFields | undefined;
  const repository = fields?.['ClusterConfiguration']?.['imageRepository'];
  if (fields === undefined || typeof repository !== 'string') return document;
  const kubeadm = withoutKubeadmField(fields, ['ClusterConfiguration', 'imageRepository']);
  const imageRegistry = cluster['imageRegistry'] ?? customImageRegistry(repository);
  const entries = Object.entries({ ...cluster, kubeadm, imageRegistry });
  return {
    ...document,
    cluster: Object.fromEntries(entries.filter(([, value]) => value !== undefined)),
  };
}
