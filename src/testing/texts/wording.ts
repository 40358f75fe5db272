import type { Language } from '../../design/model/message.ts';

/** One word for a concept, and words that the product's texts must not use for it. */
export interface Wording {
  readonly say: string;
  readonly not: readonly string[];
  /** Phrases in which a word of `not` is allowed. */
  readonly except?: readonly string[];
}

/** The phrases from `docs/development/wording.md` that are never right. */
export const wordings: Readonly<Record<Language, readonly Wording[]>> = {
  en: [
    { say: 'check', not: ['judge', 'judges', 'judged'] },
    { say: 'fix', not: ['mend', 'mends', 'mended'] },
    { say: 'waive', not: ['excuse', 'excused'] },
    { say: 'template', not: ['starter', 'starters'] },
    { say: 'design', not: ['a drawing', 'this drawing'] },
    { say: 'firewall rules', not: ['packet filter', 'packet filters'] },
    { say: 'config files', not: ['papers'] },
    { say: 'API endpoint', not: ['way in', 'name of the API'], except: ['DNS name of the API'] },
    { say: 'takes the API down', not: ['takes the API away'] },
    { say: 'survives', not: ['is survived', 'not survived', 'can be missed'] },
    { say: 'permanently', not: ['for good'] },
    { say: 'again', not: ['anew'] },
    { say: 'maintenance', not: ['upkeep'] },
    { say: 'has independent links to', not: ['has a line to', 'own line to'] },
    { say: 'of downtime a year', not: ['down a year'] },
    { say: 'survives the loss of any', not: ['survives any'] },
    { say: 'is a placeholder', not: ['is an example'] },
  ],
  zh: [
    { say: '堆叠 etcd', not: ['混合部署'], except: ['也叫混合部署'] },
    { say: '外部 etcd', not: ['外部部署'] },
    { say: 'master', not: ['主节点', '控制平面节点'] },
    { say: 'kube-apiserver', not: ['API server', 'API 服务器'] },
    { say: 'VIP', not: ['虚拟 IP'], except: ['虚拟 IP 地址', '漂移的虚拟 IP', '持有的虚拟 IP'] },
    { say: '宿主机', not: ['虚拟化宿主机'] },
    { say: '故障', not: ['宕机'] },
    { say: '响应', not: ['应答'] },
    { say: '承受', not: ['容忍'] },
    { say: '达不到法定人数', not: ['无法定人数'] },
    { say: '不属于任何可用区', not: ['无可用区'] },
    { say: '仲裁站点', not: ['见证站点'] },
    { say: '可用性目标', not: ['要求等级'] },
    { say: '严重程度', not: ['评级', '改评'] },
    { say: '撤销，或取消豁免', not: ['撤回'] },
    { say: '模板', not: ['起始模板'] },
    { say: '架构图', not: ['图表'] },
    { say: '敏感信息', not: ['机密'] },
    { say: '防火墙规则', not: ['包过滤'] },
    { say: 'DNS 服务器', not: ['名称服务器', '域名服务器'] },
    { say: '计算量超出上限', not: ['预算'] },
    { say: '不支持', not: ['不认识'] },
    { say: '省略主语，或用“你”', not: ['您'] },
  ],
};

/** The maximum length of English texts whose file and key match the patterns. */
export const lengths: readonly {
  readonly what: string;
  readonly file: RegExp;
  readonly key: RegExp;
  readonly most: number;
}[] = [
  { what: 'rule title', file: /\/diagnostics\/rules\//, key: /rule\.title$/, most: 45 },
  { what: 'rule message', file: /\/diagnostics\/rules\//, key: /rule\.says\./, most: 240 },
  { what: 'rationale', file: /\/diagnostics\/rules\//, key: /rule\.why$/, most: 240 },
  {
    what: 'remediation',
    file: /\/diagnostics\/rules\//,
    key: /rule\.(?:remedy|remedies\.\w+)$/,
    most: 240,
  },
  { what: 'menu item', file: /\/action-texts\.ts:/, key: /^actionTexts\.actions\./, most: 30 },
  {
    what: 'notification',
    file: /^src\/page\/(app|store|platform)\/(?!.*texts\.ts:)/,
    key: /^/,
    most: 160,
  },
];
