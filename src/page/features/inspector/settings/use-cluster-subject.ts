import { useRef } from 'react';
import { useWorkspace } from '../../../platform/react/workspace.tsx';
import { hasOwnDesignName, withDesignNamed } from '../../../store/name-design.ts';
import { useSettingsSubject, type DiagnosticsByProperty, type FormSubject } from '../subject.ts';

/** The form subject of the cluster's settings, in which `clusterName` also names an unnamed design. */
export function useClusterSubject(diagnostics: DiagnosticsByProperty): FormSubject {
  const { document } = useWorkspace();
  // Remembers the design's own name, because a half-typed cluster name can briefly equal it.
  const ownName = useRef<string>(undefined);
  return useSettingsSubject('cluster', diagnostics, (command, property, value) => {
    if (property !== 'clusterName') return command;
    const { topology } = document.getState();
    if (hasOwnDesignName(topology)) ownName.current = topology.metadata.name;
    return ownName.current === topology.metadata.name
      ? command
      : withDesignNamed(command, typeof value === 'string' ? value : '');
  });
}
