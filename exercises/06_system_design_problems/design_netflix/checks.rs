same_as!(design_url_shortener);
