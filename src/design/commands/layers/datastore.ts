import { localizedTexts } from '../../model/message.ts';
import { sqlDatastore } from '../../model/provenance/unknown-facts.ts';
import type { DesignDraft } from '../draft.ts';

export const datastoreTexts = localizedTexts({
  answer: 'In an SQL database',
  toSql: 'Use an SQL database instead of etcd',
  toEtcd: 'Use etcd instead of SQL',
});

/** Removes etcd, and notes that the cluster keeps its data in an SQL database. */
export function replaceEtcdBySql(draft: DesignDraft): void {
  draft.run({ type: 'remove', ids: draft.index.topology.etcdClusters.map(({ id }) => id) });
  draft.run({ type: 'update-settings', part: 'checks', patch: { datastore: sqlDatastore } });
}
