import { Suspense } from 'react';
import { localizeText } from '../../i18n/localized-text.js';
import { CatalogRunTitle } from '../features/course/scenarios/lazy.js';
import { useAppState } from '../ui/app-context.js';
import { PageTitle } from '../ui/page-title.js';

/** Shows the open run's title. A title from the run's own file does not wait for the scenario library. */
export function RunTitle() {
  const title = useAppState(({ runDescription }) => runDescription?.title ?? null);
  const language = useAppState(({ preferences }) => preferences.language);
  if (title !== null) return <PageTitle runTitle={localizeText(title, language)} />;
  return (
    <Suspense>
      <CatalogRunTitle />
    </Suspense>
  );
}
