import type { Language } from '../../design/model/message.ts';
import type { DesignStorage } from '../platform/storage/design-storage.ts';
import type { AppUpdates } from '../platform/offline/app-updates.ts';
import type { VersionStorage } from '../platform/storage/version-storage.ts';
import type { Workspace } from '../platform/react/workspace.tsx';
import type { Disk } from './saving/disk-sync.ts';

/** Services that actions need besides the workspace. */
export interface Services {
  readonly workspace: Workspace;
  readonly storage: DesignStorage;
  readonly versions: VersionStorage;
  /** Designs in files of the user. Null if the browser does not support it. */
  readonly disk: Disk | null;
  /** Updates of the app. Null if it is not installed for offline use. */
  readonly updates: AppUpdates | null;
  /** Saves pending edits. Resolves to false if the browser does not store them. */
  readonly saveNow: () => Promise<boolean>;
  /** The current language and theme, from the user's choice or the system. */
  readonly language: () => Language;
  readonly theme: () => 'light' | 'dark';
}
