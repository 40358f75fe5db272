import { Focus, Languages, Maximize, Moon, Spotlight, Sun, ZoomIn, ZoomOut } from 'lucide-react';
import type { ActionRows } from '../../platform/react/actions.tsx';
import type { Services } from '../services.ts';
import { selection } from './action-helpers.ts';

export const viewActions = ({ language, theme }: Services) =>
  ({
    'fit-view': {
      icon: Maximize,
      shortcuts: ['Mod+0', 'Shift+1'],
      run: ({ session }) => session.getState().requestView('fit'),
    },
    'zoom-in': {
      icon: ZoomIn,
      shortcuts: ['Mod+=', 'Mod++'],
      run: ({ session }) => session.getState().requestView('zoom-in'),
    },
    'zoom-out': {
      icon: ZoomOut,
      shortcuts: ['Mod+-'],
      run: ({ session }) => session.getState().requestView('zoom-out'),
    },
    'zoom-to-selection': {
      icon: Focus,
      shortcuts: ['Shift+2'],
      needs: [selection],
      run: ({ session }) =>
        session.getState().requestView('frame', [...session.getState().selection]),
    },
    // Dims everything that is unrelated to the selection. Updates when the selection changes.
    'toggle-focus': {
      icon: Spotlight,
      shortcuts: ['Shift+3'],
      isChecked: ({ session }) => session.getState().dimsUnrelated,
      run: ({ session }) => {
        const { dimsUnrelated, set } = session.getState();
        set({ dimsUnrelated: !dimsUnrelated });
      },
    },
    'switch-language': {
      icon: Languages,
      labelData: () => ({ language: language() === 'en' ? '中文' : 'English' }),
      run: ({ preferences }) =>
        preferences.getState().set({ language: language() === 'en' ? 'zh' : 'en' }),
    },
    'switch-theme': {
      icon: theme() === 'light' ? Moon : Sun,
      labelData: () => ({
        theme: theme() === 'light' ? { en: 'Dark theme' } : { en: 'Light theme' },
      }),
      run: ({ preferences }) =>
        preferences.getState().set({ theme: theme() === 'light' ? 'dark' : 'light' }),
    },
  }) satisfies ActionRows;
