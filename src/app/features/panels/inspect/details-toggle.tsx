import { nodeInspectorWords } from '../../../../i18n/catalogs/node-inspector.js';
import { useApp, useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';

export const useShowsDetails = (): boolean =>
  useAppState(({ preferences }) => preferences.inspectDetails);

export function DetailsToggle(): Markup {
  const { raftarium } = useApp();
  const words = useLocalizedCatalog(nodeInspectorWords);
  const isOpen = useShowsDetails();
  return (
    <button
      type="button"
      className="plain details-toggle"
      aria-expanded={isOpen}
      onClick={() => raftarium.updatePreferences({ inspectDetails: !isOpen })}
    >
      {isOpen ? words.less : words.details}
    </button>
  );
}
