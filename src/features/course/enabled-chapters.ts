import settings from '#settings';

/** @param id a chapter's ID, or that of one of its lessons or exercises */
export const isChapterEnabled = (id: string): boolean =>
  settings.chapters?.includes(id.split('/')[0]!) ?? true;
