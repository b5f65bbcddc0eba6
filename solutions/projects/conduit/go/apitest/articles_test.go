package apitest

import "testing"

func TestOnlyTheAuthorCanEditAnArticle(t *testing.T) {
	ada, bob := register(t), register(t)
	path := ada.publish("Engines")

	ada.send("PUT", path, object{"article": object{"body": "By Ada"}}, 200)
	bob.send("PUT", path, object{"article": object{"body": "By Bob"}}, 403)

	if got := bob.send("GET", path, nil, 200).Article.Body; got != "By Ada" {
		t.Errorf("body = %q, want %q", got, "By Ada")
	}
}

func TestDeletedArticleIsGone(t *testing.T) {
	ada := register(t)
	path := ada.publish("Draft")

	ada.send("DELETE", path, nil, 204)

	ada.send("GET", path, nil, 404)
}

func TestRepeatedFavoriteCountsOnce(t *testing.T) {
	ada := register(t)
	favorite := ada.publish("Looms") + "/favorite"
	ada.send("POST", favorite, nil, 200)

	again := ada.send("POST", favorite, nil, 200)

	if got := again.Article.FavoritesCount; got != 1 {
		t.Errorf("favoritesCount = %d, want 1", got)
	}
}
