same_as!(prep_one_story);
