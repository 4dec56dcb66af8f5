import { ChevronUp } from 'lucide-react';
import { useApp, useAppState } from '../../ui/app-context.js';
import { useTabNames } from './use-tab-names.js';

/** The button that expands and collapses the panel on screens that have no room for it. */
export function PanelButton({ controls }: { readonly controls: string }) {
  const { raftarium } = useApp();
  const name = useTabNames()[useAppState((state) => state.tab)];
  const isExpanded = useAppState((state) => state.isPanelExpanded);
  return (
    <button
      type="button"
      className="panel-button"
      aria-label={name}
      aria-expanded={isExpanded}
      aria-controls={controls}
      onClick={() => raftarium.setPanelExpanded(!isExpanded)}
    >
      <span className="panel-name">{name}</span>
      <ChevronUp size="1.2em" />
    </button>
  );
}
