import { loadCanvas } from '../features/canvas/canvas-area.tsx';
import { prerenderedOverlay } from '../platform/first-look/leave.ts';
import '../ui/theme.css';
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { hasContent } from '../../design/model/has-content.ts';
import { initialLanguage } from '../platform/browser/initial-language.ts';
import { trackOnScreenKeyboard } from '../platform/browser/keyboard.ts';
import { watchAppUpdates } from '../platform/offline/app-updates.ts';
import { preferenceStorage } from '../platform/storage/text-storage.ts';
import { resolveTheme } from '../platform/react/theme.ts';
import { enforceTrustedTypes } from '../platform/browser/trusted-types.ts';
import { openVersionStorage } from '../platform/storage/version-storage.ts';
import { createPreferencesStore } from '../store/preferences-store.ts';
import { App } from './app.tsx';
import { applyWantedLanguage } from './loading/apply-wanted-language.ts';
import { loadStartupTranslations } from './loading/languages.ts';
import { reportLoadErrors } from './loading/report-load-errors.ts';
import { watchForLostFocus } from './keyboard/lost-focus.ts';
import { announceChanges } from './watchers/announce-changes.ts';
import { startWorkspace } from './start-workspace.ts';
import { createActions } from './actions/registry.ts';
import type { Services } from './services.ts';

enforceTrustedTypes();

const root = document.getElementById('root');
if (root === null) throw new Error('index.html has no #root');

// Loads the canvas code early, for a page that opens a design. A failure is ignored, because
// rendering tries again.
const preloadCanvas = (): Promise<unknown> => loadCanvas().catch(() => undefined);
// Without a prerendered start page, a design is about to open: from a link, or from an earlier
// visit.
if (prerenderedOverlay() === null) void preloadCanvas();

const preferences = createPreferencesStore(preferenceStorage);
const currentLanguage = () => initialLanguage(preferences.getState().language, navigator.languages);
const versions = openVersionStorage();
const [{ workspace, storage, disk, saveNow }] = await Promise.all([
  startWorkspace(preferences, versions, currentLanguage),
  loadStartupTranslations(currentLanguage()),
]);
workspace.session.getState().set({ language: currentLanguage() });
announceChanges(workspace, currentLanguage);
reportLoadErrors(workspace);
const currentTheme = () => resolveTheme(preferences.getState().theme);
// Offer app updates only in production builds. In development, files change all the time.
const updates = import.meta.env.PROD ? watchAppUpdates(import.meta.url) : null;
const services: Services = {
  workspace,
  storage,
  versions,
  disk,
  updates,
  saveNow,
  language: currentLanguage,
  theme: currentTheme,
};

const applyPreferences = (): void => {
  document.documentElement.dataset['theme'] = currentTheme();
  void applyWantedLanguage(currentLanguage, workspace);
};
preferences.subscribe(applyPreferences);
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', applyPreferences);
applyPreferences();
trackOnScreenKeyboard();
watchForLostFocus();

if (hasContent(workspace.document.getState().topology)) await preloadCanvas();
createRoot(root).render(
  <StrictMode>
    <App services={services} actions={createActions(services)} />
  </StrictMode>,
);
