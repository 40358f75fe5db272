import type { SettingField } from '../../../design/model/settings.ts';
import type { SessionStore } from '../../store/session-store.ts';
import { isNarrow } from './narrow.ts';

/** Shows the settings of the whole design, and moves the focus to one of them if it is named. */
export function showSettings(session: SessionStore, field: SettingField | null = null): void {
  const { select, set } = session.getState();
  select([]);
  set({
    ...(isNarrow() ? { sheet: 'inspector' } : { inspecting: true, bottomMaximised: false }),
    askedSetting: field,
  });
}
