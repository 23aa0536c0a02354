import settings from '#settings';

/** Names the course's repository, with a link if docs/course.json has its URL. */
export const RepositoryLink = () =>
  settings.repository === undefined ? (
    <>the course’s repository (ask whoever runs this site for its URL)</>
  ) : (
    <a href={settings.repository}>the course’s repository</a>
  );
