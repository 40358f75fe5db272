import type { ActionId } from '../../platform/react/actions.tsx';
import { withSynonyms } from '../../platform/search/synonyms.ts';

/** Extra search terms of actions: their former labels, and the main things that they offer. */
const otherNames: Readonly<Partial<Record<ActionId, readonly string[]>>> = {
  'save-file': ['Save topology to file', '将拓扑保存为文件'],
  'open-folder': ['collect', 'ansible'],
  'import-text': [
    'existing cluster',
    'mermaid',
    'configs',
    'haproxy',
    'keepalived',
    'nginx',
    'kubeadm',
    '现有集群',
  ],
  'find-design': ['goal', 'survive', 'requirements', '目标', '需求'],
  'show-library': ['recent', 'duplicate', 'variant', 'compare', '最近', '副本', '比较', '对比'],
  'plan-change': [
    'upgrade',
    'migrate',
    'changes',
    'diff',
    'versions',
    'restore',
    'history',
    '升级',
    '迁移',
    '版本',
    '恢复',
  ],
  'show-manual': [
    'documentation',
    'docs',
    'guide',
    'tutorial',
    'help',
    '文档',
    '指南',
    '教程',
    '帮助',
  ],
  'show-glossary': ['terms', 'help', '帮助'],
  'switch-language': ['language', 'Chinese', 'English', '语言', '中文', '英文'],
  'paste-rows': ['Paste rows of a spreadsheet…', '粘贴电子表格行…'],
  'set-storage': ['datastore', 'SAN', 'NAS', 'array', '数据存储', '阵列'],
  'quick-add': ['Add at the pointer…'],
  'duplicate-selection': ['Add another like this', '再添加一个相同的'],
  ungroup: ['Ungroup, keep what is inside', '取消分组（保留其中内容）'],
  'spread-over-zones': [
    'Spread hosts evenly over zones',
    'Spread everything over zones',
    '将全部主机分散到各可用区',
  ],
  'show-hosts': [
    'Addresses',
    '地址',
    'Assign addresses from a CIDR',
    'Outline',
    '从 CIDR 分配地址',
    '大纲',
  ],
  'add-vip': ['VIP', 'Add endpoint', '添加入口'],
  'show-mermaid': ['Diagram', '架构图'],
  'show-files': ['Firewall rules', '防火墙规则'],
  'next-region': ['Go to the next part of the page', '转到页面的下一部分'],
  'previous-region': ['Go to the previous part of the page', '转到页面的上一部分'],
  'switch-theme': [
    'Switch light and dark',
    '切换浅色与深色',
    'Theme',
    '主题',
    'light',
    'dark',
    '浅色',
    '深色',
  ],
  export: ['Picture', 'Image', 'PNG', 'SVG', 'PDF', 'Word', 'Confluence', '图片'],
  present: ['Slides', '幻灯片'],
  'toggle-simulation': ['Simulate failures', '模拟故障'],
  'fix-all-safe': ['Fix all safe…', '全部安全修复…'],
};

/** The search terms of an action: `labels`, its `otherNames` and their synonyms. */
export function actionSearchTerms(id: ActionId, labels: readonly string[]): readonly string[] {
  return withSynonyms([...labels, ...(otherNames[id] ?? [])]);
}
