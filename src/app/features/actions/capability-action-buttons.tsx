import type { ReactNode } from 'react';
import { capabilityLabelWords } from '../../../i18n/catalogs/capability-labels.js';
import type { ClusterAttachment } from '../../store/attached/cluster-attachment.js';
import type { DiagramSelection } from '../../store/app-state.js';
import { useApp, useCatalogWords } from '../../ui/app-context.js';
import { useDeepEqualSlice } from '../members/hooks.js';
import { availableCapabilityActions } from './capability-actions.js';

/** Adds the buttons for capabilities to the basic ones. In a short row, the first buttons stay visible. */
export function CapabilityActionButtons({
  selection,
  children: basicButtons,
}: {
  readonly selection: DiagramSelection | null;
  readonly children: ReactNode;
}): ReactNode {
  const words = useCatalogWords(capabilityLabelWords);
  const { raftarium } = useApp();
  const id = selection?.kind === 'node' ? selection.id : null;
  const actions = useDeepEqualSlice(({ moment, liveSource }) =>
    availableCapabilityActions(moment, id, words).filter(
      // Only its type is imported, so that a simulated run does not load it.
      ({ command }) => (liveSource as ClusterAttachment | null)?.supportsCommand(command) ?? true,
    ),
  );
  if (selection !== null && id === null) return basicButtons;
  const buttons = (
    <>
      {actions.map(({ label, command }) => (
        <button key={command.do} type="button" onClick={() => raftarium.dispatch(command)}>
          {label}
        </button>
      ))}
    </>
  );
  return (
    <>
      {selection === null && buttons}
      {basicButtons}
      {selection !== null && buttons}
    </>
  );
}
