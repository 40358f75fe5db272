/**
 * Shows the prerendered start page on a first visit, before the app has loaded. Then starts the app,
 * whose file is in `data-program` of this script.
 */
import { languageTags } from '../../../design/model/message.ts';
import { initialLanguage } from '../browser/initial-language.ts';
import { applyTheme, readEarlyPreferences } from './early-preferences.ts';
import { firstLookId } from './leave.ts';

const preferences = readEarlyPreferences();
const { language = null, backupDue = null } = preferences;
const shownLanguage = initialLanguage(language, navigator.languages);
document.documentElement.lang = languageTags[shownLanguage];
const shownTheme = applyTheme(preferences);

/**
 * The prerendered start page for this language and window size. Undefined unless this is a first
 * visit.
 */
function prerenderedPage(): HTMLElement | undefined {
  if (backupDue !== null) return undefined;
  const prepared = Array.from(document.querySelectorAll<HTMLTemplateElement>('template[data-for]'));
  const fitting = prepared.find(
    ({ lang, dataset }) => lang === shownLanguage && matchMedia(dataset['for'] ?? '').matches,
  );
  const styles = document.querySelectorAll('head style');
  return (
    fitting && createOverlay(...[...styles, fitting.content].map((node) => node.cloneNode(true)))
  );
}

function createOverlay(...nodes: readonly Node[]): HTMLElement {
  const host = document.createElement('div');
  host.id = firstLookId;
  host.dataset['theme'] = shownTheme;
  // The placeholder is inert, so that it takes no input and screen readers skip it.
  host.inert = true;
  // A closed shadow root, so that the app's DOM queries do not find the placeholder's elements.
  host.attachShadow({ mode: 'closed' }).append(...nodes);
  return host;
}

// Show no placeholder if the URL has a fragment, because that opens its own design.
const look = location.hash === '' ? prerenderedPage() : undefined;
if (look !== undefined) document.body.append(look);

const program = document.currentScript?.dataset['program'];
if (program !== undefined) {
  const start = (): void => {
    // Remove the placeholder if the app fails to load, so that the page does not look usable.
    import(/* @vite-ignore */ program).catch(() => {
      look?.remove();
      document.documentElement.dataset['startFailed'] = '';
    });
  };
  // Start the app after the placeholder is painted. A background tab does not paint, so start at
  // once there.
  if (look === undefined || document.hidden) start();
  else requestAnimationFrame(() => setTimeout(start));
}
