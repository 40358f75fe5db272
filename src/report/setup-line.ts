import { mainLocations } from '../design/graph/domains.ts';
import type { TopologyIndex } from '../design/graph/topology-index.ts';
import { comma, inLanguage, type Language } from '../design/model/message.ts';
import { abbreviateNameList, joinWithDots, pictureName } from '../picture/drawn/names.ts';
import { subtitleOf } from '../picture/files/drawn/subtitle.ts';
import { balancerSoftwareWords } from '../picture/words.ts';

const otherCloud = { en: 'another cloud' };

/**
 * The picture's subtitle, the software and the locations, which tell designs with one title apart:
 * `k3s · stacked etcd on the masters · another cloud · fsn1, nbg1, hel1`.
 */
export function designSetupLine(index: TopologyIndex, language: Language): string {
  return joinWithDots(
    subtitleOf(index, language),
    balancerSoftwareWords(index, index.loadBalancers, language),
    index.topology.cluster.environment === 'other' ? inLanguage(otherCloud, language) : '',
    abbreviateNameList(mainLocations(index).map(pictureName), inLanguage(comma, language)),
  );
}
