import { mainLocations } from '../design/graph/domains.ts';
import { apiEndpointOf } from '../design/graph/endpoint-target.ts';
import type { TopologyIndex } from '../design/graph/topology-index.ts';
import {
  comma,
  inLanguage,
  message,
  renderMessage,
  type Language,
} from '../design/model/message.ts';
import { abbreviateNameList, joinWithDots, pictureName } from '../picture/drawn/names.ts';
import { subtitleOf } from '../picture/files/drawn/subtitle.ts';
import { balancerSoftwareWords, endpointKindWords } from '../picture/words.ts';

const otherCloud = { en: 'another cloud' };
const workers = { en: '{count} {count|worker|workers}' };

/**
 * The picture's subtitle, the software, the workers and the locations, which tell designs with one title apart:
 * `k3s · stacked etcd on the masters · another cloud · fsn1, nbg1, hel1`.
 */
export function designSetupLine(index: TopologyIndex, language: Language): string {
  const endpoint = apiEndpointOf(index);
  const count = index.workers.length;
  return joinWithDots(
    subtitleOf(index, language),
    balancerSoftwareWords(index, index.loadBalancers, language),
    endpoint?.kind === 'kube-vip' ? endpointKindWords(index, endpoint, language) : '',
    count === 0 ? '' : renderMessage(message(workers, { count }), language),
    index.topology.cluster.environment === 'other' ? inLanguage(otherCloud, language) : '',
    abbreviateNameList(mainLocations(index).map(pictureName), inLanguage(comma, language)),
  );
}
