import '../ui/theme.css';
import { createRoot } from 'react-dom/client';
import { addTranslations, languageTags, message } from '../../design/model/message.ts';
import { loadTranslations } from '../../locales/load-translations.ts';
import { enforceTrustedTypes } from '../platform/browser/trusted-types.ts';
import { Embed } from './embed.tsx';
import { loadDesign, type Loaded } from './load-design.ts';
import { createTranslator, texts } from './texts.ts';
import { readEmbedOptions } from './embed-options.ts';

enforceTrustedTypes();

const root = document.getElementById('root');
if (root === null) throw new Error('embed.html has no #root');

const wishes = readEmbedOptions(location.search, navigator.languages);
const speech = createTranslator(wishes.language);
if (wishes.language === 'zh') {
  addTranslations('zh', (await import('../../locales/zh.json?for=embed/main.tsx')).default);
}
const dark = matchMedia('(prefers-color-scheme: dark)');
document.documentElement.lang = languageTags[wishes.language];

const shown = createRoot(root, {
  onUncaughtError(error) {
    reportError(error);
    if (loaded?.ok !== true) return;
    loaded = { ok: false, message: message(texts.crashed, { error: String(error) }) };
    renderEmbed();
  },
});
let newest = 0;
let loaded: Loaded | undefined;
const renderEmbed = (): void => {
  const theme = wishes.theme ?? (dark.matches ? 'dark' : 'light');
  document.documentElement.dataset['theme'] = theme;
  if (loaded === undefined) return;
  // A new key resets view and verdict of the previous design.
  shown.render(<Embed key={newest} loaded={loaded} theme={theme} speech={speech} />);
};
dark.addEventListener('change', renderEmbed);
renderEmbed();

const loadAndRender = async (): Promise<void> => {
  newest += 1;
  const turn = newest;
  const next = await loadDesign(location.hash, wishes.src);
  // Load all translations for an error message, because its text is not among those loaded at
  // startup.
  if (!next.ok) await loadTranslations(wishes.language);
  if (turn !== newest) return;
  loaded = next;
  renderEmbed();
};
addEventListener('hashchange', () => void loadAndRender());
await loadAndRender();
