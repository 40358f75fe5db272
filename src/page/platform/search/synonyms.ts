/** Search synonyms: a term of the UI, followed by words that people may type instead. */
const synonyms: readonly (readonly [word: string, ...others: readonly string[]])[] = [
  ['problem', 'finding'],
  ['template', 'starter'],
  ['firewall', 'packet filter'],
  ['VIP', 'virtual IP', '虚拟 IP'],
  ['host', 'machine'],
  ['master', 'control plane node', '主节点'],
  ['load balancer', 'proxy'],
  ['failure domain', 'place'],
  ['storage', 'datastore', 'SAN', 'storage array'],
  ['存储', '数据存储'],
  ['DNS name of the API', 'API endpoint', 'controlPlaneEndpoint'],
  ['Must survive', 'goal', 'profile'],
  ['必须承受', '可用性目标'],
  ['API 的域名', 'API 入口'],
  ['模板', '起始模板'],
  ['架构图', '图表'],
  ['宿主机', '虚拟化宿主机'],
  ['入口', '端点'],
  ['堆叠 etcd', '混合部署'],
  ['防火墙', '包过滤'],
  ['导出', '输出'],
];

/** Returns the texts, and their variants with a synonym in place of a word. */
export function withSynonyms(texts: readonly string[]): readonly string[] {
  return texts.flatMap((text) => [
    text,
    ...synonyms.flatMap(([word, ...others]) => {
      const at = text.toLowerCase().indexOf(word.toLowerCase());
      if (at < 0) return [];
      return others.map((other) => text.slice(0, at) + other + text.slice(at + word.length));
    }),
  ]);
}
