import type { SettingField } from '../../../design/model/settings.ts';
import type { SessionStore } from '../../store/session-store.ts';

/** Shows the settings of the whole design, and moves the focus to one of them if it is named. */
export function showSettings(session: SessionStore, field: SettingField | null = null): void {
  session.getState().set({ panel: 'settings', askedSetting: field });
}
