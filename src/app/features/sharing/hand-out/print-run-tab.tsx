import { pictureExportWords } from '../../../../i18n/catalogs/picture-export.js';
import { useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useRunTitle } from '../../course/scenarios/words.js';
import { currentRunPart } from './current-run-part.js';
import { PrintButton } from './print-button.js';

/** The tab of the Share menu that prints the current scenario or run. */
export function PrintRunTab(): Markup {
  const words = useLocalizedCatalog(pictureExportWords).handOut;
  const title = useRunTitle(useAppState((state) => state.runDescription)) || words.ownRun;
  const isComparison = useAppState((state) => state.comparison !== null);
  return (
    <>
      <p className="note">{isComparison ? words.comparisonNote : words.note}</p>
      <div className="row">
        <PrintButton title={title} parts={[currentRunPart(title)]} />
      </div>
    </>
  );
}
